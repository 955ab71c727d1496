import SafetyRules

extension Chapters {
  /// Nil if the run shows no leader.
  ///
  /// - Parameter slots: that of each history of the record.
  init?(_ record: TermRecord, slots: [Int], _ turns: TurnRecorder, _ symbols: TraceSymbols) {
    guard !record.offices.isEmpty else { return nil }
    let supports = StepSupports(record, symbols)
    let writer = ChapterWriter(
      supports, RunSteps(supports, slots: slots, turns), symbols)
    guard !writer.ends.isEmpty else { return nil }
    var rest = writer.facts[...]
    let chapters = writer.ends.map { end in
      let own = rest.prefix { $0.order < end }
      rest = rest.dropFirst(own.count)
      return Chapter(facts: Array(own))
    }
    self.init(
      group: record.group, all: chapters, total: writer.facts.reduce(into: ChapterCounts()) { $0.add($1) },
      turns: Array(writer.facts.lazy.filter(\.isTurn).prefix(Self.turnMaximum)),
      largestLoss: writer.facts.reversed().filter { $0.loss != nil }.max {
        $0.loss?.count ?? 0 < $1.loss?.count ?? 0
      },
      recording: writer.steps.recording,
      facts: (writer.facts.filter { !$0.isFailedElection } + writer.failedRounds).sorted {
        $0.order < $1.order
      },
      finalState: writer.standings, steps: writer.steps)
    self = folded(into: Self.maximum, lines: Self.lineMaximum)
  }
}

extension ChapterFact {
  fileprivate var isTurn: Bool {
    switch kind {
    case .suffers, .changesMembers, .restarts: true
    default: loss != nil
    }
  }
}

extension ChapterWriter {
  fileprivate var standings: [ServerStanding] {
    let configuration = self.members.flatMap { record.configurations[$0] }
    let members = configuration.map {
      Set(($0.voters + $0.outgoingVoters + $0.learners).map(symbols.canonical))
    }
    return zip(servers, courses).map { server, course in
      var standing = ServerStanding(server: server)
      standing.isDown = course.isDown
      standing.isCutOff = course.isCutOff && !course.isDown
      standing.isMember = members?.contains(server) ?? true
      guard let state = course.state else { return standing }
      standing.term = state.term
      standing.role = state.role
      standing.reach = course.reach
      standing.showsEnd = state.log.end == course.reach
      standing.runs = record.impliedRuns(of: state.log).map {
        .init(indices: $0.first...$0.last, term: $0.term)
      }
      standing.committed = min(course.reach, lastCommitted(in: standing, course, committed))
      return standing
    }
  }

  /// A log that has a committed entry has all committed entries before it (Log Matching).
  private func lastCommitted(in standing: ServerStanding, _ course: ServerCourse, _ last: CommittedEntry)
    -> LogIndex
  {
    let endsInCommittedTerm = standing.runs.last?.term == last.term && last.term != nil
    let matches = course.mayHold(last) && (last.term != nil || standing.runs.isEmpty)
    return max(course.commitIndex, matches || endsInCommittedTerm ? last.index : .zero)
  }
}
