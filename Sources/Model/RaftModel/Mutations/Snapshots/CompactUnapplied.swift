package import TraceEvents

/// A server compacts entries that it has not applied, nor knows to be committed.
///
/// Raft §7 · dissertation §5.1.
package struct CompactUnapplied: Mutation {
  package static let description = MutationDescription(
    rule: "only applied entries are compacted",
    reference: "Raft §7 · dissertation §5.1",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("CompactionBound"), .init("SnapshotCommitted")])

  package var options = ModelOptions([.snapshots])

  package init() {}

  package func compactionIndex(_ i: ServerID, in state: ClusterState) -> LogIndex { state[i].log.lastIndex }
}
