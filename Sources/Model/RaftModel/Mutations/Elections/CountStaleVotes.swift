import TraceEvents

/// A candidate counts votes of its earlier campaigns.
///
/// Raft §5.1 · Figure 2 (All Servers).
package struct CountStaleVotes: Mutation {
  package static let description = MutationDescription(
    rule: "a candidate counts the votes of its current term only",
    reference: "Raft §5.1 · Figure 2 (All Servers)",
    seenIn: ["Xraft#33"],
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 6, restartMaximum: 0),
    expected: [
      .init("CountedVotesReal", at: 4), .init("LeaderHasQuorum", at: 4), .init("ElectionSafety", at: 7),
      .init("LeaderCompleteness", at: 11),
    ])

  package var options = ModelOptions()

  package init() {}

  package func countsVote(_ response: Packet, in state: ClusterState) -> Bool {
    response.voteGranted && state[response.destination].role == .candidate
  }
}
