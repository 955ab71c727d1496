package import TraceEvents

/// A leader serves a read before it has applied the entries up to the read index.
///
/// Dissertation §6.4 step 4.
package struct ReadBeforeApplied: Mutation {
  package static let description = MutationDescription(
    rule: "a read waits until readIndex is applied",
    reference: "dissertation §6.4 step 4",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("ReadIndexRule")])

  package var options = ModelOptions([.reads, .separateApply])

  package init() {}

  package func serveRead(_ i: ServerID, in state: inout ClusterState) {
    guard state[i].read.isPending, isReadConfirmed(i, in: state) else { return }

    state[i].read = .none
    state.history.readCount &+= 1
  }
}
