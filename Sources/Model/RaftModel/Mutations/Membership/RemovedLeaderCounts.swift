package import TraceEvents

/// A leader that is no longer a member counts itself when it commits.
///
/// Raft §6 · dissertation §4.2.2.
package struct RemovedLeaderCounts: Mutation {
  package static let description = MutationDescription(
    rule: "a leader that is not a member does not count itself in majorities",
    reference: "Raft §6 · dissertation §4.2.2",
    seenIn: ["canonical/raft#235"],
    serverCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("RemovedBehaves"), .init("CommitQuorum")])

  package var options = ModelOptions([.oneServer])

  package init() {}

  package func isCommitted(_ index: LogIndex, by i: ServerID, in state: ClusterState) -> Bool {
    state[i].log.term(at: index) == state[i].currentTerm
      && holders(of: index, knownTo: i, in: state).count
        >= Quorum.majority(of: membershipInUse(by: i, in: state).voters.count)
  }
}
