package import TraceEvents

/// A candidate counts only the old voters in a joint configuration.
///
/// Raft §6 · dissertation §4.3.
package struct JointElectionByOld: Mutation {
  package static let description = MutationDescription(
    rule: "in a joint configuration an election needs majorities of the old and of the new voters",
    reference: "Raft §6 · dissertation §4.3",
    serverCount: 4, memberCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("LeaderHasQuorum"), .init("JointRules")])

  package var options = ModelOptions([.joint])

  package init() {}

  package func isElected(_ i: ServerID, in state: ClusterState) -> Bool {
    let membership = membershipInUse(by: i, in: state)
    return Membership(voters: membership.isJoint ? membership.outgoingVoters : membership.voters)
      .hasQuorum(state[i].votesGranted)
  }
}
