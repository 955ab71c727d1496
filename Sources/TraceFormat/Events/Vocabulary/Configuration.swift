/// The members of a group: voters, the outgoing voters of a joint configuration, and learners.
///
/// Raft §6, dissertation chapter 4. Members are kept sorted and without repetition, so equal memberships are equal values.
package struct Configuration: Hashable, Sendable {
  /// Voters of the (new) configuration.
  package let voters: [ServerID]
  /// Voters of the old configuration while the change is joint (C_old,new), empty otherwise.
  package let outgoingVoters: [ServerID]
  /// Members that receive entries but neither vote nor count.
  package let learners: [ServerID]

  package init(voters: [ServerID], outgoingVoters: [ServerID] = [], learners: [ServerID] = []) {
    self.voters = Self.normalized(voters)
    self.outgoingVoters = Self.normalized(outgoingVoters)
    self.learners = Self.normalized(learners)
  }

  package var isJoint: Bool { !outgoingVoters.isEmpty }

  private static func normalized(_ servers: [ServerID]) -> [ServerID] {
    var result: [ServerID] = []
    for server in servers.sorted() where result.last != server { result.append(server) }
    return result
  }
}
