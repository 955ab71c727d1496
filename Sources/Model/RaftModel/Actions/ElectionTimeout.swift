public import TraceEvents

extension RaftRules {
  /// Server `i` hears nothing from a leader for an election timeout and begins to campaign.
  ///
  /// Raft §5.2 and Figure 2 (Followers, Candidates) · raft.tla `Timeout` · dissertation §9.6 for the pre-vote.
  public func electionTimeout(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try require(state[i].role != .leader, "role(i) ≠ leader", found: .role(.leader))
    try require(
      mayCampaign(i, in: state), "a configuration(i) in which i is not a learner",
      found: .membership(membershipInUse(by: i, in: state)))

    if options.hasPreVote {
      startPreVote(i, in: &state)
    } else {
      startElection(i, isTransfer: false, in: &state)
    }
  }

  /// Whether server `i` may campaign: it knows a configuration and is not a learner, or is a voter of C_old.
  ///
  /// Dissertation §4.2.2: a removed server may campaign, because its removal may not be committed yet.
  public func mayCampaign(_ i: ServerID, in state: ClusterState) -> Bool {
    let membership = membershipInUse(by: i, in: state)
    return !membership.voters.isEmpty
      && (!membership.learners.contains(i) || membership.outgoingVoters.contains(i))
  }
}
