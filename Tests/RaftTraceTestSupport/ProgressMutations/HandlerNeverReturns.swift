import RaftModel
import TraceEvents

/// A follower blocks in the handler of AppendEntries once it has two entries.
struct HandlerNeverReturns: ProgressMutation {
  let options: ModelOptions

  func handleAppendEntriesRequest(_ request: Packet, in state: inout ClusterState)
    throws(DisabledAction)
  {
    guard state[request.destination].log.lastIndex < LogIndex(2) else { return }
    try raft.handleAppendEntriesRequest(request, in: &state)
  }
}
