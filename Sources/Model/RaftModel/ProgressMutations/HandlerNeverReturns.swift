import TraceCore

/// A follower blocks in the handler of AppendEntries once it has two entries.
package struct HandlerNeverReturns: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func handleAppendEntriesRequest(_ request: Packet, in state: inout ClusterState)
    throws(DisabledAction)
  {
    guard state[request.destination].log.lastIndex < LogIndex(2) else { return }
    try raft.handleAppendEntriesRequest(request, in: &state)
  }
}
