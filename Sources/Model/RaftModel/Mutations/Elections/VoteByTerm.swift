package import TraceEvents

/// A server compares the terms of the last entries, and not the lengths of the logs.
///
/// Raft §5.4.1.
package struct VoteByTerm: Mutation {
  package static let description = MutationDescription(
    rule: "of two logs whose last entries have the same term, the longer is the more up-to-date",
    reference: "Raft §5.4.1",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("VoteUpToDate"), .init("LeaderCompleteness")])

  package var options = ModelOptions()

  package init() {}

  package func isUpToDate(_ candidate: LogPosition, comparedWith voter: LogPosition) -> Bool {
    candidate.term >= voter.term
  }
}
