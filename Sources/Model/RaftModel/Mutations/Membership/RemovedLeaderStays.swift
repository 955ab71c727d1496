package import TraceEvents

/// A leader goes on leading after its removal is committed.
///
/// Raft §6 · dissertation §4.2.2.
package struct RemovedLeaderStays: Mutation {
  package static let description = MutationDescription(
    rule: "a leader steps down once a configuration without it is committed",
    reference: "Raft §6 · dissertation §4.2.2",
    serverCount: 2,
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("RemovedBehaves")])

  package var options = ModelOptions([.oneServer])

  package init() {}

  package func leaveIfRemoved(_ i: ServerID, in state: inout ClusterState) {}
}
