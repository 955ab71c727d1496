import TraceEvents

extension HistoryAnalysis {
  /// Whether the events show one election, and nothing from which a rule could conclude a fault.
  ///
  /// Most of the tens of thousands of groups in the logs of TiKV and CockroachDB are like this.
  package var isQuiet: Bool {
    guard hasOnlyOneLeadership, hasOnlyOneCandidate, keepsItsServers else { return false }
    return evidence.group.servers.allSatisfy(\.isUneventful)
  }

  private var hasOnlyOneLeadership: Bool {
    guard incumbent != nil, history.finalOutage == nil else { return false }
    return history.leaderships.count == 1 && history.unplacedLeaders.isEmpty
  }

  /// Whether only the leader has asked for votes, in at most one pre-vote and one election.
  private var hasOnlyOneCandidate: Bool {
    let campaigns = evidence.group.allCampaigns
    guard evidence.group.attempts.isEmpty, campaigns.allSatisfy({ $0.server == incumbent?.leader }) else {
      return false
    }
    return campaigns.count(where: \.isPreVote) <= 1 && campaigns.count { !$0.isPreVote } <= 1
  }

  /// Whether no server joins or leaves, and each has one process that does not end.
  private var keepsItsServers: Bool {
    guard history.membershipChanges.isEmpty, history.restarts.isEmpty else { return false }
    return evidence.attempts.values.allSatisfy { $0.count == 1 && $0[0].left == nil && $0[0].manner == nil }
  }
}

extension ServerRecord {
  /// Whether it is read in full, reports no problem, and refuses no vote.
  fileprivate var isUneventful: Bool {
    guard !isGuess, leftOut == 0, signs.isEmpty, denials == nil, !showsWork, keepsItsLeader else {
      return false
    }
    return !milestones.contains { if case .decided(let vote, _) = $0.kind { !vote.isGranted } else { false } }
  }

  /// Whether it shows replication, whose progress or timing could be judged.
  private var showsWork: Bool {
    guard cuts.isEmpty, applyLags.isEmpty, snapshots.allSatisfy(\.receivers.isEmpty) else { return true }
    return segments.contains { $0.heartbeats > 0 }
      || works.contains { $0.showsAppends || $0.showsCommits || !$0.lags.isEmpty }
  }

  private var keepsItsLeader: Bool {
    segments.last?.isCampaigning != true && segments.allSatisfy { $0.isUp && $0.leaderDenied == nil }
  }
}
