package import TraceEvents

/// A leader skips the entry at nextIndex and sends the later ones in its place.
///
/// Raft §5.3 · Figure 2 (AppendEntries RPC, arguments).
package struct SendSkipsEntry: Mutation {
  package static let description = MutationDescription(
    rule: "the new entries follow the one at prevLogIndex immediately",
    reference: "Raft §5.3 · Figure 2 (AppendEntries RPC, arguments)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("LogMatching"), .init("LeaderSublog")])

  package var options = ModelOptions()

  package init() {}

  package func entries(_ i: ServerID, after prevLogIndex: LogIndex, in state: ClusterState) -> EntryList {
    raft.entries(i, after: prevLogIndex.next, in: state)
  }
}
