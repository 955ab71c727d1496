import TraceCore

/// Explains two clashing decisions by a server that supports both.
///
/// The later of its two steps is wrong, unless state was lost between them.
struct CommonSupporter {
  /// A leadership or a commit.
  let first: BackedDecision
  /// A leadership.
  let second: BackedDecision
  let keySteps: KeySteps
  let violations: [Violation]
  /// Whether a restart that shows no log is suspected of having lost entries.
  let suspectsRestarts: Bool

  var cause: TracedCause? {
    let causes = first.support.compactMap { step -> TracedCause? in
      guard let vote = second.step(of: step.server), step.precedes(vote) || vote.precedes(step) else {
        return nil
      }
      guard let index = first.index else {
        return step.precedes(vote) ? secondVote(step, vote) : secondVote(vote, step)
      }
      guard
        let copy = keySteps.all.last(where: { $0.precedes(vote) && ($0 == step || isCopy($0, of: index)) })
      else {
        return acceptance(step, of: index, after: vote)
      }
      // The step that counted toward the commit is cited, unless the server had to get the entry again.
      let isKept = keySteps.between(step, copy).allSatisfy { $0.stateKept == nil && !$0.removes(index) }
      return self.vote(vote, after: step.precedes(vote) && isKept ? step : copy, of: index)
    }
    return causes.first(where: \.isCertain) ?? causes.first
  }

  private func isCopy(_ step: KeyStep, of index: LogIndex) -> Bool {
    guard case .stored(let last) = step.kind else {
      return step.acknowledgedIndex(to: first.decision) ?? .zero >= index
    }
    return last.index >= index && last.term == first.decision.term
  }

  private func secondVote(_ earliest: KeyStep, _ second: KeyStep) -> TracedCause {
    let candidate = earliest.candidate
    // A line after a restart may show that the vote is still there.
    let first =
      keySteps.between(earliest, second).last { $0.kind == .voted(for: candidate) && $0.term == second.term }
      ?? earliest
    return loss(of: \.vote, between: first, second, .forgetsVote(candidate, first.term))
      ?? TracedCause(
        fault: .votesTwice(first: candidate, second: second.candidate, first.term), step: second.witness,
        evidence: [first.witness], isCertain: keySteps.isWhole)
  }

  private func acceptance(_ step: KeyStep, of index: LogIndex, after vote: KeyStep) -> TracedCause {
    let term = first.decision.term
    if step.term < vote.term,
      let loss = loss(of: \.term, between: vote, step, .forgetsTerm(vote.term, thenAccepts: term))
    {
      return loss
    }
    var request: Witness?
    if case .acknowledged(_, _, _, let arrival) = step.kind { request = arrival }
    let isInterrupted = request.map { $0.position < vote.position } ?? false
    // Without such a line, the server may have stored the entry before its vote, and only sent the reply late.
    let storesLate = keySteps.between(vote, step).contains { isCopy($0, of: index) }
    let isBeforeCommit = step.position.file == first.decision.position.file
    return TracedCause(
      fault: .acceptsAfterVote(index, requestTerm: term, voteTerm: vote.term, isInterrupted: isInterrupted),
      step: step.witness, evidence: [request, vote.witness].compactMap(\.self),
      isCertain: request != nil && isBeforeCommit && (storesLate || !isInterrupted))
  }

  private func vote(_ vote: KeyStep, after copy: KeyStep, of index: LogIndex) -> TracedCause? {
    let candidate = vote.candidate
    let between = keySteps.between(copy, vote)
    let end = between.last { $0.shownEnd != nil || $0.stateKept != nil }
    let hasEntry = end?.shownEnd.map { $0 >= index }
    let loss = loss(
      of: \.log, between: copy, vote, .forgetsEntry(index, thenVotesFor: candidate), sparing: index)
    if hasEntry != true, loss?.isCertain == true { return loss }
    // A leader in between may have lacked the entry already, and then the voter did right to follow it.
    guard !keySteps.leaderships.contains(where: { $0.term > copy.term && $0.term < vote.term }) else {
      return nil
    }
    if let removal = between.first(where: { $0.removes(index) }) {
      return TracedCause(
        fault: .removesEntry(index, thenVotesFor: candidate), step: removal.witness,
        evidence: [copy.witness, vote.witness], isCertain: false)
    }
    if hasEntry == false, let end {
      if let loss { return loss }
      return TracedCause(
        fault: .lacksEntry(index, thenVotesFor: candidate), step: end.witness,
        evidence: [copy.witness, vote.witness],
        isCertain: false)
    }
    let isProven = violations.contains { $0.kind == .voteUpToDate && $0.firstUnexplained == vote.position }
    let candidateHadEntry =
      candidate == first.decision.server
      || keySteps.all.contains { $0.server == candidate && isCopy($0, of: index) }
    if !isProven, suspectsRestarts, hasEntry != true, let loss { return loss }
    guard isProven || !candidateHadEntry else { return nil }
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
      TracedCause(
        fault: fault, step: $0.witness, evidence: [first.witness, last.witness], isCertain: proven != nil)
    }
  }
}

extension KeyStep {
  /// A campaign is a vote for oneself.
  fileprivate var candidate: ServerID { if case .voted(let candidate) = kind { candidate } else { server } }
}
