import RaftModel
import TraceEvents

/// A leader does not count its own log toward a commit.
struct OneAcknowledgementTooMany: ProgressMutation {
  let options: ModelOptions

  func holders(of index: LogIndex, knownTo i: ServerID, in state: ClusterState) -> ServerSet {
    raft.holders(of: index, knownTo: i, in: state).removing(i)
  }
}
