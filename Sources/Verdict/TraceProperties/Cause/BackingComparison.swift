import TraceCore

/// Runs Raft's safety proof backwards, from two decisions that clash to the step that let both happen.
///
/// Raft §5.2 and §5.4.3: each decision rests on a quorum, and any two quorums share a server. So one backing is no quorum, or
/// a server supports both, or the configurations have no common majority.
struct BackingComparison {
  let keySteps: KeySteps
  private let backings: Backings?
  private let violations: [Violation]

  init(_ keySteps: KeySteps, report: CheckReport) {
    self.keySteps = keySteps
    backings = report.conformance?.backings
    violations = report.violations
  }

  func cause(of clash: Clash) -> TracedCause? {
    guard let (first, second) = decisions(of: clash) else { return nil }
    let found =
      unelectedLeader(first) ?? unelectedLeader(second) ?? commitOfOldTerm(first) ?? commonSupporter(first, second)
      ?? disjointQuorums(first, second) ?? shortfall(of: first, against: second)
      ?? shortfall(of: second, against: first)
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
    return (BackedDecision(first, index: index, in: keySteps, backings), BackedDecision(second, in: keySteps, backings))
  }

  private func unelectedLeader(_ backed: BackedDecision) -> TracedCause? {
    let term = backed.decision.term
    guard let step = keySteps.leadership(of: backed.decision.server, in: term), step.kind == .led(wasFollower: true),
      !keySteps.all.contains(where: { $0.term == term && $0.kind == .voted(for: step.server) })
    else { return nil }
    let end = keySteps.all.last { $0.abandonedTerm != nil && $0.term == term && $0.precedes(step) }
    let election = end?.abandonedTerm.flatMap { keySteps.leadership(of: step.server, in: $0) }
    return TracedCause(
      fault: .followerLeads(term, deposedIn: end?.abandonedTerm), step: step.witness,
      evidence: [election, end].compactMap { $0?.witness }, isCertain: end != nil)
  }

  /// The voters of Figure 8 do nothing wrong.
  private func commitOfOldTerm(_ backed: BackedDecision) -> TracedCause? {
    let commit = backed.decision
    guard let index = commit.commitIndex else { return nil }
    let isProven = violations.contains { $0.kind == .commitCurrentTerm && $0.firstUnexplained == commit.position }
    let creation = keySteps.creations(at: index).last { $0.term <= commit.term }
    let hasOwnEntry = keySteps.all.contains {
      $0.term == commit.term && $0.createdIndices.map { $0.lowerBound <= index } == true
    }
    guard isProven || creation != nil && !hasOwnEntry else { return nil }
    return TracedCause(
      fault: .commitsOldTerm(index, commit.term), step: commit.witness, evidence: [], isCertain: isProven)
  }

  private func commonSupporter(_ first: BackedDecision, _ second: BackedDecision) -> TracedCause? {
    let causes = first.support.compactMap { step -> TracedCause? in
      guard let vote = second.step(of: step.server), step.precedes(vote) || vote.precedes(step) else { return nil }
      guard let index = first.index else {
        return step.precedes(vote) ? secondVote(step, vote) : secondVote(vote, step)
      }
      let earlierCopy = keySteps.all.last { $0.stores(index, of: first.decision.term) && $0.precedes(vote) }
      guard let copy = step.precedes(vote) ? step : earlierCopy else {
        return acceptance(step, of: index, in: first.decision.term, after: vote)
      }
      return self.vote(vote, after: copy, of: index)
    }
    return causes.first(where: \.isCertain) ?? causes.first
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
    let showsReplication = keySteps.all.contains { $0.isAcknowledgement }
    guard backed.index == nil || showsReplication else { return nil }
    let others = backed.supporters.filter { $0 != decision.server }
    return TracedCause(
      fault: backed.index.map { .fewAcknowledgements($0, supporters: others) } ?? .fewVotes(decision.term, supporters: others),
      step: decision.witness, evidence: backed.support.filter { $0.server != decision.server }.map(\.witness),
      isCertain: false)
  }
}

/// The two steps of a server that supports both decisions. The later one is wrong, unless state was lost between them.
extension BackingComparison {
  private func secondVote(_ first: KeyStep, _ second: KeyStep) -> TracedCause {
    loss(of: \.vote, between: first, second, .forgetsVote(first.candidate, first.term))
      ?? TracedCause(
        fault: .votesTwice(first: first.candidate, second: second.candidate, first.term), step: second.witness,
        evidence: [first.witness], isCertain: keySteps.isWhole)
  }

  private func acceptance(_ step: KeyStep, of index: LogIndex, in term: Term, after vote: KeyStep) -> TracedCause {
    if let loss = loss(of: \.term, between: vote, step, .forgetsTerm(vote.term, thenAccepts: term)) { return loss }
    var request: Witness?
    if case .acknowledged(_, _, _, let arrival) = step.kind { request = arrival }
    let isInterrupted = request.map { $0.position < vote.position } ?? false
    // Without such a line, the server may have stored the entry before its vote, and only sent the reply late.
    let storesLate = keySteps.between(vote, step).contains { $0.stores(index, of: term) }
    return TracedCause(
      fault: .acceptsAfterVote(index, requestTerm: term, voteTerm: vote.term, isInterrupted: isInterrupted),
      step: step.witness, evidence: [request, vote.witness].compactMap(\.self),
      isCertain: request != nil && (storesLate || !isInterrupted))
  }

  private func vote(_ vote: KeyStep, after copy: KeyStep, of index: LogIndex) -> TracedCause? {
    let candidate = vote.candidate
    let loss = loss(of: \.log, between: copy, vote, .forgetsEntry(index, thenVotesFor: candidate), sparing: index)
    if loss?.isCertain == true { return loss }
    // A leader in between may have lacked the entry already, and then the voter did right to follow it.
    guard !keySteps.leaderships.contains(where: { $0.term > copy.term && $0.term < vote.term }) else { return nil }
    if let removal = keySteps.between(copy, vote).first(where: { $0.truncatedIndex.map { $0 <= index } == true }) {
      return TracedCause(
        fault: .removesEntry(index, thenVotesFor: candidate), step: removal.witness,
        evidence: [copy.witness, vote.witness], isCertain: false)
    }
    let isProven = violations.contains { $0.kind == .voteUpToDate && $0.firstUnexplained == vote.position }
    guard isProven || loss == nil, candidate != vote.server else { return loss }
    return TracedCause(
      fault: .votesAgainstLog(index, candidate: candidate), step: vote.witness, evidence: [copy.witness],
      isCertain: isProven)
  }

  /// A restart that lost a part of the state, or may have; one that is shown to keep it is no cause.
  ///
  /// - Parameter index: a restart that keeps this entry may lose later ones.
  private func loss(
    of part: KeyPath<KeyStep.StateKept, Bool?>, between first: KeyStep, _ last: KeyStep,
    _ fault: TracedCause.Fault, sparing index: LogIndex? = nil
  ) -> TracedCause? {
    let restarts = keySteps.between(first, last).filter { step in
      guard case .restarted(let state, let kept) = step.kind else { return false }
      let hasEntry = index.map { state.lastLog.index.value ?? .zero >= $0 } ?? false
      return kept[keyPath: part] != true && !hasEntry
    }
    let proven = restarts.first { $0.stateKept?[keyPath: part] == false }
    return (proven ?? restarts.last).map {
      TracedCause(fault: fault, step: $0.witness, evidence: [first.witness, last.witness], isCertain: proven != nil)
    }
  }
}

extension KeyStep {
  /// A campaign is a vote for oneself.
  fileprivate var candidate: ServerID { if case .voted(let candidate) = kind { candidate } else { server } }

  fileprivate var isAcknowledgement: Bool { if case .acknowledged = kind { true } else { false } }

  fileprivate func stores(_ index: LogIndex, of leaderTerm: Term) -> Bool {
    guard case .stored(let last) = kind else { return false }
    return last.index >= index && last.term == leaderTerm
  }
}
