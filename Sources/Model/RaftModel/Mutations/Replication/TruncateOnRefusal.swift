import TraceEvents

/// A follower that refuses entries deletes its own from prevLogIndex on.
///
/// Raft Figure 2 (AppendEntries RPC, 3).
///
/// Entries that conflict with the leader's log are not committed, so safety is not affected. Some
/// implementations do this on purpose.
package struct TruncateOnRefusal: Mutation {
  package static let description = MutationDescription(
    rule: "a follower deletes entries only if new ones conflict with them",
    reference: "Raft Figure 2 (AppendEntries RPC, 3)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("NoNeedlessTruncate")])

  package var options = ModelOptions()

  package init() {}

  package func handleAppendEntriesRequest(_ request: Packet, in state: inout ClusterState)
    throws(DisabledAction)
  {
    let i = request.destination
    try raft.handleAppendEntriesRequest(request, in: &state)
    if request.term == state[i].currentTerm, !state[i].log.contains(request.prevLog) {
      state[i].log.truncate(from: request.prevLog.index)
    }
  }
}
