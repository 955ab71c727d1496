package import TraceCore

/// A leader sends only empty requests.
package struct EntriesNotSent: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func entries(_ i: ServerID, after prevLogIndex: LogIndex, in state: ClusterState) -> EntryList {
    EntryList()
  }
}
