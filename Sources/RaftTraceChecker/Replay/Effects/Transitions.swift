/// Moves the implied state into a term, a leadership or a configuration, without judging the move.
struct Transitions: StepReader {
  let step: ReplayedStep

  func use(_ configuration: ConfigurationID) {
    implied.use(configuration)
    if implied.logged.contains(.configuration) {
      process.lastLines.configuration = event.witness(.configurationIs(configuration))
    }
  }

  /// Enters a term, with which the vote ends, and the role if every step has a line.
  func enter(_ term: Term, hasNoVote: Bool = false, role: Role? = nil) {
    leaveLeadership()
    implied.enter(term)
    process.lastLines.term = event.witness(ofTerm: term)
    if process.commitState.index == nil { process.commitState.mayBeOld = true }
    if implied.isExact { implied.assume(role) }
    guard hasNoVote, implied.lastVote?.value.term != term else { return }
    implied.cast(Ballot(term: term))
    process.lastLines.vote = implied.isExact ? nil : process.lastLines.term
  }

  /// Notes that the term may have risen, and with it changed the role and the vote.
  func loseTerm() {
    implied.doubtTerm()
    implied.doubtRole()
    implied.doubtVote()
    process.handling.adopted?.earlier.assume(nil)
  }

  func beginLeadership(of term: Term) {
    shared.leaders.removeAll { $0.term == term && $0.slot == slot }
    shared.leaders.append(RecentLeader(term: term, slot: slot))
    if shared.leaders.count > RecentLeader.maximum { shared.leaders.removeFirst() }
  }

  /// Keeps a leader's log for the messages that are still in flight.
  func leaveLeadership(mayContinue: Bool = false) {
    guard implied.role == .leader else { return }
    var log = process.ownLog
    if mayContinue { log.forget(after: log.last ?? process.commitState.floor) }
    for i in shared.leaders.indices where shared.leaders[i].slot == slot && shared.leaders[i].log == nil {
      shared.leaders[i].log = log
    }
  }
}
