package import TraceEvents

/// A leader transfers leadership to a server whose log is shorter than its own.
///
/// Dissertation §3.10.
///
/// The lagging target may lose its election. Safety is not affected.
package struct TransferToLaggard: Mutation {
  package static let description = MutationDescription(
    rule: "leadership goes to a server whose log matches the leader's",
    reference: "dissertation §3.10",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("TransferSafe")])

  package var options = ModelOptions([.transfer])

  package init() {}

  package func hasCaughtUp(_ j: ServerID, with i: ServerID, in state: ClusterState) -> Bool { true }
}
