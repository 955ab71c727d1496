extension TermRecord {
  /// Reads a behavior's whole states, which show more than its events if a step changes several servers.
  init(_ index: BehaviorIndex) {
    var dialect = SourceDialect()
    dialect.isOrdered = true
    dialect.coverage = .whole
    dialect.divergences[.asksItself] = index.asksItself
    var kinds = RecordedKinds()
    kinds.note(dialect)
    var readers: [ServerID: HistoryReader] = [:]
    for (step, state) in index.states.enumerated() {
      for change in index.changes[step] {
        var event = TraceEvent(group: index.group, server: change.id, position: state.position, kind: .start)
        guard let act = index.act(of: change) else { continue }
        if state.followsGap {
          event.position.line = 0
          kinds.note(event)
          readers[change.id]?.read(event, nil)
          event.position = state.position
        }
        event.show(change, in: act.term)
        kinds.note(event)
        // A vote that repeats that of the previous term would be taken for a leftover.
        if let vote = change.newVote, vote == change.before.shownVote, vote != change.id, !change.restarts {
          event.kind = .voteDecided(VoteDecision(candidate: vote, term: .known(act.term), isGranted: true))
        }
        readers[change.id, default: HistoryReader(of: change.id)].read(event, nil)
      }
    }
    self.init(of: index.group, readers.sorted { $0.key < $1.key }.map(\.value.history), kinds) {
      index.configurations[$0]
    }
  }
}

extension TraceEvent {
  fileprivate mutating func show(_ change: ServerChange, in term: Term) {
    kind = change.restarts && change.step > 0 ? .start : .observed
    observation = change.after.observation
    observation.moment = .after
    observation.currentTerm = .known(term)
    // A specification may record its commits without a commit index.
    observation.commitIndex = observation.commitIndex.or(.known(change.newCommit?.index ?? .zero))
    guard let entries = change.after.log,
      let base = entries.first?.index.previous ?? observation.lastLogIndex.value
    else { return }
    observedLog = ObservedLog(
      base: LogEntry(index: base, term: entries.isEmpty ? observation.lastLogTerm : .unknown),
      entries: entries)
  }
}
