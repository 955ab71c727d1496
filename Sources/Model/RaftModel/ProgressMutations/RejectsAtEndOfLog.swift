package import TraceCore

/// A follower rejects a request whose previous entry is the last of its log.
package struct RejectsAtEndOfLog: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func acceptsEntries(_ i: ServerID, of request: Packet, in state: ClusterState) -> Bool {
    request.prevLog != state[i].lastLog && raft.acceptsEntries(i, of: request, in: state)
  }
}
