package import TraceEvents

/// A follower goes on using a configuration whose entry was deleted from its log.
///
/// Dissertation §4.1.
///
/// The mutant keeps that configuration by storing it in the log's snapshot, in place of the initial one.
package struct MembershipNotRolledBack: Mutation {
  package static let description = MutationDescription(
    rule: "a server whose latest configuration is deleted uses the one before it",
    reference: "dissertation §4.1",
    serverCount: 4, memberCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("ConfigInUse")])

  package var options = ModelOptions([.oneServer])

  package init() {}

  package func storeEntries(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    let membership = state[i].log.membership
    raft.storeEntries(i, of: request, in: &state)
    guard state[i].log.membershipIndex == .zero else { return }
    var base = state[i].log.snapshot
    base.membership = membership
    state[i].log.compact(into: base)
  }
}
