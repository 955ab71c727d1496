import TraceEvents

/// A server grants its vote and does not note for whom.
///
/// Raft Figure 2 (Persistent state; RequestVote RPC, 2).
package struct VoteUnrecorded: Mutation {
  package static let description = MutationDescription(
    rule: "a server that grants its vote records the candidate in votedFor first",
    reference: "Raft Figure 2 (Persistent state; RequestVote RPC, 2)",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("VoteAnswerTruthful"), .init("ElectionSafety")])

  package var options = ModelOptions()

  package init() {}

  package func handleRequestVoteRequest(_ request: Packet, in state: inout ClusterState)
    throws(DisabledAction)
  {
    try raft.handleRequestVoteRequest(request, in: &state)
    if state[request.destination].role == .follower { state[request.destination].votedFor = nil }
  }
}
