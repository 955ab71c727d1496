package import TraceCore

/// A follower ignores leaderCommit.
package struct FollowerIgnoresCommit: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func followCommitIndex(_ i: ServerID, of request: Packet, in state: inout ClusterState) {}
}
