package import TraceCore

/// Only a leader applies committed entries.
package struct NeverApplies: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func apply(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try require(state[i].role == .leader, "role(i) = leader", found: .role(state[i].role))
    try raft.apply(i, in: &state)
  }
}
