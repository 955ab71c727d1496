import RaftModel
import TraceEvents

/// A follower rejects a request whose previous entry is the last of its log.
struct RejectsAtEndOfLog: ProgressMutation {
  let options: ModelOptions

  func acceptsEntries(_ i: ServerID, of request: Packet, in state: ClusterState) -> Bool {
    request.prevLog != state[i].lastLog && raft.acceptsEntries(i, of: request, in: state)
  }
}
