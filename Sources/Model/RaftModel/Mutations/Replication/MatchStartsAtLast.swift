package import TraceEvents

/// A new leader begins as if every member held its log, the empty entry of its own term included.
///
/// Raft Figure 2 (Volatile state on leaders).
package struct MatchStartsAtLast: Mutation {
  package static let description = MutationDescription(
    rule: "matchIndex is initialized to 0",
    reference: "Raft Figure 2 (Volatile state on leaders)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("MatchSound"), .init("CommitQuorum"), .init("LeaderCompleteness")])

  package var options = ModelOptions([.noOperation])

  package init() {}

  package func becomeLeader(_ i: ServerID, in state: inout ClusterState) {
    raft.becomeLeader(i, in: &state)
    state[i].matchIndex = ServerTable(repeating: state[i].log.lastIndex)
  }
}
