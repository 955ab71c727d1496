import RaftModel
import TraceEvents

/// A follower ignores leaderCommit.
struct FollowerIgnoresCommit: ProgressMutation {
  let options: ModelOptions

  func followCommitIndex(_ i: ServerID, of request: Packet, in state: inout ClusterState) {}
}
