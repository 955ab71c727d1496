package import TraceEvents

/// A server votes without comparing logs.
///
/// Raft §5.4.1 · Figure 2 (RequestVote RPC, 2).
package struct VoteAnyLog: Mutation {
  package static let description = MutationDescription(
    rule: "a server votes only for a candidate whose log is at least as up-to-date as its own",
    reference: "Raft §5.4.1 · Figure 2 (RequestVote RPC, 2)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("VoteUpToDate", at: 6), .init("LeaderCompleteness", at: 10)])

  package var options = ModelOptions()

  package init() {}

  package func isUpToDate(_ candidate: LogPosition, comparedWith voter: LogPosition) -> Bool { true }
}
