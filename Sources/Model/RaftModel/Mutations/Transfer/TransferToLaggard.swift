public import TraceCore

/// A leader transfers leadership to a server whose log is shorter than its own.
///
/// Dissertation §3.10.
///
/// The lagging target may lose its election. Safety is not affected.
public struct TransferToLaggard: Mutation {
  public static let description = MutationDescription(
    rule: "leadership goes to a server whose log matches the leader's",
    reference: "dissertation §3.10",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("TransferSafe")])

  public var options = ModelOptions([.transfer])

  public init() {}

  public func hasCaughtUp(_ j: ServerID, with i: ServerID, in state: ClusterState) -> Bool { true }
}
