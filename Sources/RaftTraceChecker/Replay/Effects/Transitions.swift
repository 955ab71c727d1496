/// Moves the implied state into a term, a leadership or a configuration, without judging the move.
final class Transitions: EventReader {
  let current: CurrentEvent
  @ReadOnly @Indirect private var ownLog: ShownLog
  @Writable private var implied: TrackedState
  @Writable private var lastLines: LastLines
  @Writable private var handling: Handling
  @Writable private var commitState: CommitState
  @Writable private var leaders: [RecentLeader]

  init(_ wiring: Wiring) {
    current = wiring.state.current
    _ownLog = ReadOnly(wiring.state.process.ownLog)
    _implied = Writable(wiring.state.implied)
    _lastLines = Writable(wiring.state.process.lastLines)
    _handling = Writable(wiring.state.process.handling)
    _commitState = Writable(wiring.state.process.commitState)
    _leaders = Writable(wiring.state.group.leaders)
  }

  func use(_ configuration: ConfigurationID) {
    implied.use(configuration)
    if implied.logged.contains(.configuration) {
      lastLines.configuration = event.witness(.configurationIs(configuration))
    }
  }

  /// Enters a term, with which the vote ends, and the role if every step has a line.
  func enter(_ term: Term, hasNoVote: Bool = false, role: Role? = nil) {
    leaveLeadership()
    implied.enter(term)
    lastLines.term = event.witness(ofTerm: term)
    if commitState.index == nil { commitState.mayBeOld = true }
    if implied.isExact { implied.assume(role) }
    guard hasNoVote, implied.lastVote?.value.term != term else { return }
    implied.cast(Ballot(term: term))
    lastLines.vote = implied.isExact ? nil : lastLines.term
  }

  /// Notes that the term may have risen, and with it changed the role and the vote.
  func loseTerm() {
    implied.doubtTerm()
    implied.doubtRole()
    implied.doubtVote()
    handling.adopted?.earlier.assume(nil)
  }

  func beginLeadership(of term: Term) {
    leaders.removeAll { $0.term == term && $0.slot == slot }
    leaders.append(RecentLeader(term: term, slot: slot))
    if leaders.count > RecentLeader.maximum { leaders.removeFirst() }
  }

  /// Keeps a leader's log for the messages that are still in flight.
  func leaveLeadership(mayContinue: Bool = false) {
    guard implied.role == .leader else { return }
    var log = ownLog
    if mayContinue { log.forget(after: log.last ?? commitState.floor) }
    for i in leaders.indices where leaders[i].slot == slot && leaders[i].log == nil {
      leaders[i].log = log
    }
  }
}
