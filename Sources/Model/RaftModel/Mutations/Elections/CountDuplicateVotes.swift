package import TraceEvents

/// A candidate counts answers instead of voters: a vote that arrives twice counts twice.
///
/// Raft §5.2.
///
/// `extra` counts the granted responses. The bug needs five servers, because with three the first vote from a
/// peer is already a majority.
package struct CountDuplicateVotes: Mutation {
  package static let description = MutationDescription(
    rule: "a majority consists of distinct servers",
    reference: "Raft §5.2",
    seenIn: ["akka-raft#45"],
    serverCount: 5,
    bounds: Bounds(
      termMaximum: 1, logLengthMaximum: 1, messageMaximum: 8, restartMaximum: 0, duplicatesMessages: true),
    expected: [
      .init("CountedVotesReal", at: 4), .init("LeaderHasQuorum", at: 4), .init("ElectionSafety", at: 8),
    ])

  package var options = ModelOptions()

  package init() {}

  package func startElection(_ i: ServerID, isTransfer: Bool, in state: inout ClusterState) {
    state[i].extra = 1
    raft.startElection(i, isTransfer: isTransfer, in: &state)
  }

  package func isElected(_ i: ServerID, in state: ClusterState) -> Bool {
    Int(state[i].extra) >= Quorum.majority(of: membershipInUse(by: i, in: state).voters.count)
  }

  package func handleRequestVoteResponse(_ response: Packet, in state: inout ClusterState)
    throws(DisabledAction)
  {
    let i = response.destination
    guard countsVote(response, in: state) else { return }

    state[i].votesGranted.insert(response.source)
    state[i].extra += 1
    if isElected(i, in: state) { becomeLeader(i, in: &state) }
  }
}
