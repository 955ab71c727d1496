package import TraceEvents

/// A leader accepts commands during a leadership transfer.
///
/// Dissertation §3.10.
///
/// The target may then lose its election; no harm is done.
package struct TransferTakesCommands: Mutation {
  package static let description = MutationDescription(
    rule: "a leader accepts no commands during a leadership transfer",
    reference: "dissertation §3.10",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("TransferSafe")])

  package var options = ModelOptions([.transfer])

  package init() {}

  package func clientAppend(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    let target = state[i].transferTarget
    state[i].transferTarget = nil
    defer { state[i].transferTarget = target }
    try raft.clientAppend(i, in: &state)
  }
}
