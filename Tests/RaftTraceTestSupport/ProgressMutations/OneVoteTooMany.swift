import RaftModel
import TraceEvents

/// A candidate does not count its own vote.
struct OneVoteTooMany: ProgressMutation {
  let options: ModelOptions

  func isElected(_ i: ServerID, in state: ClusterState) -> Bool {
    membershipInUse(by: i, in: state).hasQuorum(state[i].votesGranted.removing(i))
  }
}
