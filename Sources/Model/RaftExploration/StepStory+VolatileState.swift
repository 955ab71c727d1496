import RaftModel
import TraceEvents

/// The volatile state of leaders and candidates, which the last event of a step shows.
extension StepStory {
  /// The state after a step; nil if it adds nothing to what earlier events have shown.
  func volatileState(in step: ModelStep) -> VolatileState? {
    let before = step.before[server]
    let after = step.after[server]
    let isNewRole = before.role != after.role || before.currentTerm != after.currentTerm
    switch after.role {
    case .leader: return leaderState(before, after, isNewRole: isNewRole)
    case .candidate:
      // A campaign is known to begin with the candidate's own vote.
      let expected = isNewRole ? ServerSet([server]) : before.votesGranted
      guard after.votesGranted != expected else { return nil }
      return VolatileState(votesGranted: .known(after.votesGranted.map { words[$0] }))
    case .follower, .preCandidate, .learner: return nil
    }
  }

  private func leaderState(_ before: ServerState, _ after: ServerState, isNewRole: Bool) -> VolatileState? {
    let hasProgressed = before.nextIndex != after.nextIndex || before.matchIndex != after.matchIndex
    let isLeaving = after.transferTarget != nil || !after.membership.allVoters.contains(server)
    guard isNewRole || hasProgressed || isLeaving else { return nil }
    let progress = after.membership.members.removing(server).map {
      FollowerProgress(
        follower: words[$0], nextIndex: .known(after.nextIndex[$0]), matchIndex: .known(after.matchIndex[$0]))
    }
    let target: Observed<ServerID?> = isLeaving ? .known(after.transferTarget.map { words[$0] }) : .unknown
    return VolatileState(progress: progress, transferTarget: target)
  }
}
