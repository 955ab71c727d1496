import RaftModel
import TraceEvents

/// A leader sends only empty requests.
struct EntriesNotSent: ProgressMutation {
  let options: ModelOptions

  func entries(_ i: ServerID, after prevLogIndex: LogIndex, in state: ClusterState) -> EntryList {
    EntryList()
  }
}
