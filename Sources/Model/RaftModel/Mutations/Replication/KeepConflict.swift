package import TraceEvents

/// A follower keeps an entry that conflicts with a new one.
///
/// Raft Figure 2 (AppendEntries RPC, 3).
package struct KeepConflict: Mutation {
  package static let description = MutationDescription(
    rule: "an entry that conflicts with a new one is deleted, with those that follow it",
    reference: "Raft Figure 2 (AppendEntries RPC, 3)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [
      .init("AppendExact", at: 10), .init("MatchSound", at: 11), .init("CommitQuorum", at: 11),
      .init("StateMachineSafety", at: 13),
    ])

  package var options = ModelOptions()

  package init() {}

  package func storeEntries(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    for k in 0..<request.entries.count {
      let index = request.index(ofEntry: k)
      if index == state[i].log.lastIndex.next { state[i].log.append(request.entries[k]) }
    }
  }
}
