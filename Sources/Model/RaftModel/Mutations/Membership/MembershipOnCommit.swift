package import TraceEvents

/// A server uses a configuration only once it knows it to be committed.
///
/// Raft §6 · dissertation §4.1.
package struct MembershipOnCommit: Mutation {
  package static let description = MutationDescription(
    rule: "a server uses the latest configuration in its log, committed or not",
    reference: "Raft §6 · dissertation §4.1",
    serverCount: 4, memberCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 3, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("ConfigInUse"), .init("CommitQuorum")])

  package var options = ModelOptions([.oneServer])

  package init() {}

  package func membershipInUse(by i: ServerID, in state: ClusterState) -> Membership {
    state[i].log.membership(at: state[i].commitIndex)
  }
}
