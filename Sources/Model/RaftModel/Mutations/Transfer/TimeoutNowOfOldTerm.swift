import TraceEvents

/// A server obeys a TimeoutNow of a leader whose term is over.
///
/// Raft §5.1 · dissertation §3.10.
///
/// The needless election disrupts the cluster but does not affect safety.
package struct TimeoutNowOfOldTerm: Mutation {
  package static let description = MutationDescription(
    rule: "a message from an earlier term has no effect",
    reference: "Raft §5.1 · dissertation §3.10",
    bounds: Bounds(termMaximum: 3, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("StaleIgnored")])

  package var options = ModelOptions([.transfer])

  package init() {}

  package func handleTimeoutNow(_ request: Packet, in state: inout ClusterState) throws(DisabledAction) {
    let i = request.destination
    guard state[i].role != .leader, mayCampaign(i, in: state) else { return }

    startElection(i, isTransfer: true, in: &state)
  }
}
