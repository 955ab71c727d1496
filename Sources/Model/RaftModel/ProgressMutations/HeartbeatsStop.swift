package import TraceCore

/// A leader sends nothing more once it has committed an entry of its term.
package struct HeartbeatsStop: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func sendAppendEntries(_ i: ServerID, to j: ServerID, in state: inout ClusterState)
    throws(DisabledAction)
  {
    guard !hasCommittedInOwnTerm(i, in: state) else { return }
    try raft.sendAppendEntries(i, to: j, in: &state)
  }
}
