package import TraceCore

/// A leader does not count its own log toward a commit.
package struct OneAcknowledgementTooMany: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func holders(of index: LogIndex, knownTo i: ServerID, in state: ClusterState) -> ServerSet {
    raft.holders(of: index, knownTo: i, in: state).removing(i)
  }
}
