public import TraceCore

/// A leader takes a read before it has committed an entry of its own term.
///
/// Dissertation §6.4 step 1.
public struct ReadBeforeOwnCommit: Mutation {
  public static let description = MutationDescription(
    rule: "a leader commits an entry of its own term before it serves reads",
    reference: "dissertation §6.4 step 1",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("ReadIndexRule")])

  public var options = ModelOptions([.reads])

  public init() {}

  public func hasCommittedInOwnTerm(_ i: ServerID, in state: ClusterState) -> Bool { true }
}
