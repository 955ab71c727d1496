import SafetyRules

/// What the leaders had committed when a server raised its commit index.
///
/// It takes that step from `CommitJudge`, and gives rule 5 its leaders. A leader that shows no such commit contradicts the step only if
/// a commit would have had a line (law 1). `RecordedFormTests` and `WrongStepTests` test it.
struct LeadersCommits {
  private typealias Place = TermRecord.Place

  let step: RecordedStep

  private var judge: RecordJudge { step.judge }
  /// The commit index that the step has reached.
  private var index: LogIndex { step.after.commitIndex }

  /// Rule 5 with the other leaders since the entry's term.
  ///
  /// - Parameter needsEntry: whether a leader counts only if it is shown to have this entry, and not only a snapshot.
  func support(for entry: LogEntry, needsEntry: Bool = false) -> Support {
    let hadCommitted = step.past.contains { judge.record[$0].commitIndex >= index }
    if hadCommitted { return .supported }
    let latest = step.latestTerm
    let firstLedTerm = judge.record.offices.first?.term ?? .zero
    let earliest = min(entry.term.value ?? firstLedTerm, latest)
    let others = step.offices(in: earliest...latest).filter { office in
      let isOwn = office?.server == step.server && office?.term == step.after.term
      return !isOwn
    }
    let log = judge.log(at: step.place)
    func hasEntry(_ leader: TermLeader?) -> Bool {
      guard let leader else { return false }
      if let position = entry.position.value { return leader.holds(position) == true }
      return leader.log.possibleTerms(at: index).upperBound <= log.possibleTerms(at: index).upperBound
    }
    var leaders = others.map { $0.map(leader) }
    if needsEntry { leaders = leaders.filter(hasEntry) }
    return LearnedCommit.judge(entry, of: log, in: latest, leaders: leaders)
  }

  /// A leader with what it had committed by this step.
  func leader(of office: TermRecord.Office) -> TermLeader {
    let log = judge.leader(of: office).log
    let isFinal = showsAllCommits(of: office)
    let isOrderUsable = isFinal || judge.assumes(.order)
    if isOrderUsable, commitsAfterStep(office) {
      return TermLeader(term: office.term, log: log, commitIndex: index.previous, isFinal: true)
    }
    return TermLeader(term: office.term, log: log, commitIndex: office.commitIndex, isFinal: isFinal)
  }

  /// Whether a leader reached the index, but provably only after this step.
  private func commitsAfterStep(_ office: TermRecord.Office) -> Bool {
    guard !mayShowCommitsLate else { return false }
    guard let commit = office.stay.places.first(where: { judge.record[$0].commitIndex >= index }) else {
      return false
    }
    return step.comesTooEarly(for: .commit(index), at: commit)
  }

  /// Whether a leader's commit may show only with its next entry, as in states that are printed when they are saved.
  private var mayShowCommitsLate: Bool {
    guard judge.record.kinds.statesShow(.commit), !judge.assumes(.inference) else { return false }
    return judge.record.coverage.showsCommitsLate
  }

  /// Whether a leader committed no more than its lines show.
  private func showsAllCommits(of office: TermRecord.Office) -> Bool {
    let last = Place(history: office.stay.history, index: office.stay.indices.upperBound - 1)
    guard recordsEachCommit(until: last), !mayHaveCommitted(after: last) else { return false }
    return step.trustsAbsence(inHistory: last.history, through: office.term)
  }

  private func recordsEachCommit(until last: Place) -> Bool {
    let kinds = judge.record.kinds
    if judge.record.coverage.showsLeadersCommits, kinds.hasCommitLines, !kinds.hasReplies { return true }
    guard kinds.statesShow(.commit), !mayShowCommitsLate else { return false }
    return judge.record[last].showsCommit
  }

  /// Whether the state that follows a leader's last one may show a commit that it made while it still led.
  private func mayHaveCommitted(after last: Place) -> Bool {
    // That state cannot be its own support.
    guard judge.record[last].leads, last != step.previous else { return false }
    let next = judge.record.place(after: last).map { judge.record[$0] }
    let hasReachedIndex = next?.commitIndex ?? .zero >= index
    return hasReachedIndex && next?.deed != .commits
  }
}
