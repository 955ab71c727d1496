package import TraceEvents

/// A server grants its vote to a request from an earlier term.
///
/// Raft Figure 2 (RequestVote RPC, 1).
package struct VoteForOldTerm: Mutation {
  package static let description = MutationDescription(
    rule: "a vote request from an earlier term is rejected",
    reference: "Raft Figure 2 (RequestVote RPC, 1)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("StaleIgnored")])

  package var options = ModelOptions()

  package init() {}

  package func grantsVote(_ i: ServerID, to request: Packet, in state: ClusterState) -> Bool {
    (state[i].votedFor == nil || state[i].votedFor == request.source)
      && isUpToDate(request.lastLog, comparedWith: state[i].lastLog)
  }
}
