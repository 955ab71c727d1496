import RaftModel
import TraceEvents

/// Only a leader applies committed entries.
struct NeverApplies: ProgressMutation {
  let options: ModelOptions

  func apply(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try require(state[i].role == .leader, "role(i) = leader", found: .role(state[i].role))
    try raft.apply(i, in: &state)
  }
}
