import SafetyRules

/// Marks the states that show what the other servers had at the time of a doubtful step, so that `Thinning` keeps them.
extension SlotArray<HistoryReader> {
  /// Gives a history the frontier of its group, if the next event may thin it.
  mutating func markFrontier(before context: EventContext, among slots: [Int]) {
    guard self[context.slot].history.mayThin(entering: context.state.after.term),
      let term = self[context.slot].history.states.last?.term, !context.dialect.showsMessages
    else { return }
    let frontier = slots.flatMap { self[$0].history.ends(upTo: term) }
    self[context.slot].history.frontier = frontier
  }

  /// - Parameter slots: those of the event's group.
  mutating func markEvidence(
    for event: TraceEvent, _ context: EventContext, among slots: [Int], showsTimeOfSupport: Bool,
    _ recording: Recording
  ) {
    guard !context.dialect.showsMessages else { return }
    if let lost = self[context.slot].history.lostIndex(at: event.position) {
      for slot in slots { self[slot].history.markArrivals(at: lost) }
    }
    guard let commit = self[context.slot].history.commit(at: event.position) else { return }
    let declared = recording.configurations[event.group]
    let voters = commit.leads ? voters(of: commit, declared: declared, among: slots, context.symbols) : nil
    guard !isSupported(commit, by: voters, among: slots) else { return }
    for slot in slots { self[slot].history.pin(awaiting: commit.commitIndex) }
    guard showsTimeOfSupport, isDenied(commit, by: voters, among: slots) else { return }
    for slot in slots { self[slot].history.markArrivals(at: commit.commitIndex) }
  }

  private func voters(
    of commit: RecordedState, declared: ConfigurationID?, among slots: [Int], _ symbols: TraceSymbols
  )
    -> Voters
  {
    if let known = commit.configuration ?? declared {
      return .configurations([symbols[known]])
    }
    let shown = servers(among: slots) { $0.role != .learner }
    return .count(shown.count, among: shown)
  }

  /// Whether the lines so far support a commit.
  ///
  /// - Parameter voters: nil unless a leader commits.
  private func isSupported(_ commit: RecordedState, by voters: Voters?, among slots: [Int]) -> Bool {
    guard let voters else {
      return slots.count { self[$0].history.states.last?.commitIndex ?? .zero >= commit.commitIndex } > 1
    }
    let entry = LogPosition(term: commit.term, index: commit.commitIndex)
    return voters.isQuorum(servers(among: slots) { $0.log.holds(entry) == true }.contains)
  }

  /// Whether the lines so far show that the support is missing, and do not only leave it open.
  private func isDenied(_ commit: RecordedState, by voters: Voters?, among slots: [Int]) -> Bool {
    guard let voters else {
      return !servers(among: slots) { $0.leads && $0.showsCommit }.isEmpty
    }
    let entry = LogPosition(term: commit.term, index: commit.commitIndex)
    let lacking = servers(among: slots) { $0.logBasis != .inferred && !$0.mayHaveStored(entry) }
    return voters.shortfall { !lacking.contains($0) } != nil
  }

  /// The servers whose latest state passes a test.
  private func servers(among slots: [Int], where passes: (RecordedState) -> Bool) -> [ServerID] {
    slots.compactMap { self[$0].history.states.last.map(passes) == true ? self[$0].history.server : nil }
  }
}

extension RecordedKinds {
  /// Whether the order of lines can prove that a commit came before its support.
  var showsTimeOfSupport: Bool {
    isOrdered && isComplete && (statesShow(.log) || hasAppendLines && !hasAcknowledgements)
  }
}
