package import TraceEvents

/// A leader takes a read before it has committed an entry of its own term.
///
/// Dissertation §6.4 step 1.
package struct ReadBeforeOwnCommit: Mutation {
  package static let description = MutationDescription(
    rule: "a leader commits an entry of its own term before it serves reads",
    reference: "dissertation §6.4 step 1",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("ReadIndexRule")])

  package var options = ModelOptions([.reads])

  package init() {}

  package func hasCommittedInOwnTerm(_ i: ServerID, in state: ClusterState) -> Bool { true }
}
