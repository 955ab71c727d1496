package import TraceEvents

/// A server votes for the target of a transfer without comparing logs.
///
/// Raft §5.4.1 · dissertation §3.10.
package struct TransferVoteUnchecked: Mutation {
  package static let description = MutationDescription(
    rule: "a server votes only for a candidate whose log is at least as up-to-date as its own",
    reference: "Raft §5.4.1 · dissertation §3.10",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("VoteUpToDate"), .init("LeaderCompleteness")])

  package var options = ModelOptions([.transfer])

  package init() {}

  package func grantsVote(_ i: ServerID, to request: Packet, in state: ClusterState) -> Bool {
    raft.grantsVote(i, to: request, in: state)
      || request.isTransfer && request.term == state[i].currentTerm && state[i].votedFor == nil
  }
}
