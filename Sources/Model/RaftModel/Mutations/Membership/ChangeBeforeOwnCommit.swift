package import TraceEvents

/// A leader changes the configuration before it has committed an entry of its own term.
///
/// Dissertation §4.1, corrected on raft-dev in 2015.
package struct ChangeBeforeOwnCommit: Mutation {
  package static let description = MutationDescription(
    rule: "a leader commits an entry of its own term before it changes the configuration",
    reference: "dissertation §4.1, corrected on raft-dev in 2015",
    seenIn: ["raft-dev 2015"],
    serverCount: 4,
    bounds: Bounds(termMaximum: 3, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("OwnCommitBeforeConfig"), .init("QuorumsOverlap"), .init("LeaderCompleteness")])

  package var options = ModelOptions([.oneServer])

  package init() {}

  package func hasCommittedInOwnTerm(_ i: ServerID, in state: ClusterState) -> Bool { true }
}
