package import TraceEvents

/// A leader begins a change while the last one is not committed.
///
/// Dissertation §4.1.
package struct SecondChangeInFlight: Mutation {
  package static let description = MutationDescription(
    rule: "a membership change waits until the previous one is committed",
    reference: "dissertation §4.1",
    serverCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 3, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("OneConfigInFlight"), .init("QuorumsOverlap")])

  package var options = ModelOptions([.oneServer])

  package init() {}

  package func hasCommittedMembership(_ i: ServerID, in state: ClusterState) -> Bool { true }
}
