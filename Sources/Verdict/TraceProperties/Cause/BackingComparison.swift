import TraceCore

/// Runs Raft's safety proof backwards, from two decisions that clash to the step that let both happen.
///
/// Raft §5.2 and §5.4.3: each decision rests on a quorum, and any two quorums share a server. So one backing is no quorum, or
/// a server supports both, or the configurations have no common majority.
struct BackingComparison {
  private let keySteps: KeySteps
  private let backings: Backings?
  private let violations: [Violation]
  private let suspectsRestarts: Bool

  init(_ keySteps: KeySteps, report: CheckReport) {
    self.keySteps = keySteps
    backings = report.conformance?.backings
    violations = report.violations
    suspectsRestarts = report.suspectsRestarts
  }

  func cause(of clash: Clash) -> TracedCause? {
    guard let (first, second) = decisions(of: clash) else { return nil }
    let explanations = [
      unelectedLeader(first, beside: second), unelectedLeader(second, beside: first),
      truncatingLeader(second, of: first), commitOfOldTerm(first),
      CommonSupporter(
        first: first, second: second, keySteps: keySteps, violations: violations,
        suspectsRestarts: suspectsRestarts
      ).cause,
      disjointQuorums(first, second), shortfall(of: first, against: second),
      shortfall(of: second, against: first),
    ]
    let found = explanations.compactMap(\.self).first
    guard var cause = found else { return nil }
    cause.evidence += [first, second].map(\.decision.witness).filter { $0.position != cause.step.position }
    return cause
  }

  /// Two leaderships of a term, or a commit and a later leadership that lacks its entry.
  private func decisions(of clash: Clash) -> (BackedDecision, BackedDecision)? {
    switch clash {
    case .twoLeaders(let a, let b, let term):
      return backed(keySteps.leadership(of: a, in: term), keySteps.leadership(of: b, in: term))
    case .leaderLacksCommitted(let leader, let term, _, let index, let entryTerm, _):
      let commit = keySteps.commit(of: index, since: entryTerm.value ?? .zero)
      return backed(commit, of: index, keySteps.leadership(of: leader, in: term))
    case .committedEntryLost(_, _, let index), .differentEntriesCommitted(let index, _, _):
      guard let commit = keySteps.commit(of: index),
        let rival = keySteps.creations(at: index).first(where: { $0.term > commit.term })
      else { return nil }
      return backed(commit, of: index, keySteps.leadership(of: rival.server, in: rival.term))
    default: return nil
    }
  }

  private func backed(_ first: KeyStep?, of index: LogIndex? = nil, _ second: KeyStep?)
    -> (BackedDecision, BackedDecision)?
  {
    guard let first, let second, index == nil || first.term < second.term else { return nil }
    return (
      BackedDecision(first, index: index, in: keySteps, backings),
      BackedDecision(second, in: keySteps, backings)
    )
  }

  private func unelectedLeader(_ backed: BackedDecision, beside other: BackedDecision) -> TracedCause? {
    let term = backed.decision.term
    guard let step = keySteps.leadership(of: backed.decision.server, in: term),
      step.kind == .led(wasFollower: true),
      !keySteps.all.contains(where: { $0.term == term && $0.kind == .voted(for: step.server) })
    else { return nil }
    let end = keySteps.all.last { $0.abandonedTerm != nil && $0.term == term && $0.precedes(step) }
    let election = end?.abandonedTerm.flatMap { keySteps.leadership(of: step.server, in: $0) }
    return TracedCause(
      fault: .followerLeads(term, deposedIn: end?.abandonedTerm), step: step.witness,
      evidence: [election, end].compactMap { $0?.witness },
      isCertain: end != nil && other.isQuorum && keySteps.isWhole)
  }

  /// A leader that had the entry when it was elected got its votes rightly.
  private func truncatingLeader(_ leadership: BackedDecision, of commit: BackedDecision) -> TracedCause? {
    let election = leadership.decision
    guard let index = commit.index,
      let removal = keySteps.all.first(where: {
        election.precedes($0) && $0.term == election.term && $0.removes(index)
      })
    else { return nil }
    return TracedCause(
      fault: .removesAsLeader(index, election.term), step: removal.witness, evidence: [], isCertain: false)
  }

  /// The voters of Figure 8 do nothing wrong.
  private func commitOfOldTerm(_ backed: BackedDecision) -> TracedCause? {
    let commit = backed.decision
    guard let index = commit.commitIndex,
      violations.contains(where: { $0.kind == .commitCurrentTerm && $0.firstUnexplained == commit.position })
    else { return nil }
    return TracedCause(
      fault: .commitsOldTerm(index, commit.term), step: commit.witness, evidence: [], isCertain: true)
  }

  private func disjointQuorums(_ first: BackedDecision, _ second: BackedDecision) -> TracedCause? {
    guard first.isQuorum, second.isQuorum, Set(first.supporters).isDisjoint(with: second.supporters),
      let a = first.configuration, let b = second.configuration
    else { return nil }
    var seen: Set<ConfigurationID> = []
    let changes = keySteps.all.filter { $0.configuration.map { seen.insert($0).inserted } == true }
    let ends = changes.indices.filter { [a, b].contains(changes[$0].configuration) }
    guard ends.count == 2 else { return nil }
    return TracedCause(
      fault: .disjointQuorums(a, first.supporters, b, second.supporters), step: changes[ends[1]].witness,
      evidence: changes[ends[0]..<ends[1]].suffix(2).map(\.witness), isCertain: false)
  }

  /// Missing support counts only if the trace has that of the other decision, and lines of every voter.
  private func shortfall(of backed: BackedDecision, against other: BackedDecision) -> TracedCause? {
    guard keySteps.isWhole, other.isQuorum, let voters = backed.votersWithoutMajority,
      Set(keySteps.all.map(\.server)).isSuperset(of: voters)
    else { return nil }
    let decision = backed.decision
    // A server that has lost its state may have lost the lines of its support too.
    guard keySteps.all.allSatisfy({ $0.stateKept?.isAll != false }) else { return nil }
    let showsReplication = keySteps.all.contains { $0.isAcknowledgement }
    let showsVotes = keySteps.all.contains { step in
      if case .voted(let candidate) = step.kind { candidate != step.server } else { false }
    }
    guard backed.index == nil ? showsVotes : showsReplication else { return nil }
    let others = backed.supporters.filter { $0 != decision.server }
    return TracedCause(
      fault: backed.index.map { .fewAcknowledgements($0, supporters: others) }
        ?? .fewVotes(decision.term, supporters: others),
      step: decision.witness, evidence: backed.support.filter { $0.server != decision.server }.map(\.witness),
      isCertain: false)
  }
}
