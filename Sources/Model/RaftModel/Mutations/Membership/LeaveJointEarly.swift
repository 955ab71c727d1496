package import TraceEvents

/// A leader ends the joint configuration before it is committed.
///
/// Raft §6 · dissertation §4.3.
package struct LeaveJointEarly: Mutation {
  package static let description = MutationDescription(
    rule: "C_new is appended once C_old,new is committed",
    reference: "Raft §6 · dissertation §4.3",
    serverCount: 4, memberCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("JointRules"), .init("QuorumsOverlap")])

  package var options = ModelOptions([.joint])

  package init() {}

  package func hasCommittedMembership(_ i: ServerID, in state: ClusterState) -> Bool {
    membershipInUse(by: i, in: state).isJoint || raft.hasCommittedMembership(i, in: state)
  }
}
