package import TraceEvents

/// A leader counts only the new voters when it commits in a joint configuration.
///
/// Raft §6 · dissertation §4.3.
package struct JointCommitByNew: Mutation {
  package static let description = MutationDescription(
    rule: "in a joint configuration agreement needs majorities of the old and of the new voters",
    reference: "Raft §6 · dissertation §4.3",
    seenIn: ["camunda#60086"],
    serverCount: 4, memberCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("CommitQuorum"), .init("JointRules"), .init("LeaderCompleteness")])

  package var options = ModelOptions([.joint])

  package init() {}

  package func isCommitted(_ index: LogIndex, by i: ServerID, in state: ClusterState) -> Bool {
    state[i].log.term(at: index) == state[i].currentTerm
      && Membership(voters: membershipInUse(by: i, in: state).voters)
        .hasQuorum(holders(of: index, knownTo: i, in: state))
  }
}
