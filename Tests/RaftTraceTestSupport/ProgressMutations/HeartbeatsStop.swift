import RaftModel
import TraceEvents

/// A leader sends nothing more once it has committed an entry of its term.
struct HeartbeatsStop: ProgressMutation {
  let options: ModelOptions

  func sendAppendEntries(_ i: ServerID, to j: ServerID, in state: inout ClusterState)
    throws(DisabledAction)
  {
    guard !hasCommittedInOwnTerm(i, in: state) else { return }
    try raft.sendAppendEntries(i, to: j, in: &state)
  }
}
