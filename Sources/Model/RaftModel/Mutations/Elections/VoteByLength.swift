package import TraceEvents

/// A server compares the lengths of logs, and not the terms of their last entries.
///
/// Raft §5.4.1.
package struct VoteByLength: Mutation {
  package static let description = MutationDescription(
    rule: "the log whose last entry has the later term is the more up-to-date",
    reference: "Raft §5.4.1",
    bounds: Bounds(termMaximum: 3, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("VoteUpToDate"), .init("LeaderCompleteness")])

  package var options = ModelOptions()

  package init() {}

  package func isUpToDate(_ candidate: LogPosition, comparedWith voter: LogPosition) -> Bool {
    candidate.index >= voter.index
  }
}
