package import TraceEvents

/// A leader answers a read without asking whether it still leads.
///
/// Dissertation §6.4 step 2.
package struct ReadWithoutHeartbeat: Mutation {
  package static let description = MutationDescription(
    rule: "a read waits until a majority has answered a heartbeat sent after it arrived",
    reference: "dissertation §6.4 step 2",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("ReadIndexRule", at: 11)])

  package var options = ModelOptions([.reads])

  package init() {}

  package func isReadConfirmed(_ i: ServerID, in state: ClusterState) -> Bool { true }
}
