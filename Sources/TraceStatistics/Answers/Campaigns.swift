import TraceCore

/// Tells why each campaign failed.
///
/// Raft §5.2, §5.4.1; dissertation §9.6 for pre-votes, §4.2.3 for voters that know a leader. What voters' own lines show
/// decides before what the candidate could see.
struct Campaigns {
  let group: GroupHistory
  let refusals: [RefusalKey: [Refusal]]
  let rivals: [Term: [ServerID]]

  struct RefusalKey: Hashable {
    var candidate: ServerID
    var term: Term?
    var isPreVote: Bool
  }

  struct Refusal {
    var voter: ServerID
    var isGranted: Bool
    var vote: VoteDecision
    var state: VoterState
    var stamp: Stamp
  }

  init(_ group: GroupHistory) {
    self.group = group
    var refusals: [RefusalKey: [Refusal]] = [:]
    for history in group.servers {
      for milestone in history.milestones {
        guard case .decided(let vote, let state) = milestone.kind, vote.candidate != history.server else {
          continue
        }
        let term = vote.isPreVote ? nil : vote.term.value
        let key = RefusalKey(candidate: vote.candidate, term: term, isPreVote: vote.isPreVote)
        refusals[key, default: []].append(
          Refusal(
            voter: history.server, isGranted: vote.isGranted, vote: vote, state: state, stamp: milestone.stamp
          ))
      }
    }
    self.refusals = refusals
    var rivals: [Term: [ServerID]] = [:]
    for campaign in group.campaigns + group.heardCampaigns where !campaign.isPreVote {
      if let term = campaign.term { rivals[term, default: []].append(campaign.server) }
    }
    self.rivals = rivals
  }

  var answer: StatisticsAnswer {
    let campaigns = group.campaigns + group.heardCampaigns
    let untold = untold + failedAttempts
    guard
      !campaigns.isEmpty || !untold.isEmpty || group.servers.contains(where: { $0.tellsOfRefusals })
    else {
      return .notObservable(.campaigns, [.votes] + group.missingLogs)
    }
    let failed = campaigns.filter { !hasWon($0) }
    var findings = failed.filter { !$0.isPreVote }.map { finding($0) }
    findings += preVotes(failed.filter(\.isPreVote))
    findings += untold
    findings.sort { ($0.term ?? .zero) < ($1.term ?? .zero) }
    findings += group.troubles([.notVoter, .requestIgnored, .quorumRefused]).filter { !$0.isOfNonvoter }
    findings =
      group.troubles([.secondVote]) + [splitVotes].compactMap { $0 } + fallingBehind + repeatedTerms
      + findings
    var missing: [Lack] = []
    if findings.contains(where: { [.unknown, .noAnswer, .endNotShown].contains($0.reason) }) {
      missing += group.missingLogs
    }
    return StatisticsAnswer(.campaigns, findings, missing: missing)
  }

  private func hasWon(_ campaign: Campaign) -> Bool {
    if case .won = campaign.outcome { return true }
    guard !campaign.isPreVote else { return false }
    return campaign.term.map { group.hasLed(campaign.server, $0) } ?? false
  }

  private func finding(_ campaign: Campaign) -> Finding {
    var finding = Finding(campaign.isPreVote ? .preVoteFailed : .campaignFailed)
    finding.server = campaign.server
    finding.term = campaign.term
    finding.evidence = [campaign.begin.position]
    explain(campaign, &finding)
    if case .open = campaign.outcome, finding.reason != .lostToAnother {
      finding.kind = campaign.isPreVote ? .preVoteOpen : .campaignOpen
      if !campaign.asked.isEmpty {
        (finding.votes, finding.asked) = (
          campaign.granted.count + 1, Set(campaign.asked + campaign.answered).count + 1
        )
      }
    }
    return finding
  }

  /// Rounds of one server that failed one after the other for one reason are one finding.
  private func preVotes(_ campaigns: [Campaign]) -> [Finding] {
    var result: [Finding] = []
    for (i, campaign) in campaigns.enumerated() {
      var own = finding(campaign)
      own.count = 1
      if let last = result.last, !campaigns[i - 1].showsContact(before: campaign), last.server == own.server,
        last.kind == own.kind, last.reason == own.reason,
        last.term == own.term, last.others == own.others
      {
        result[result.count - 1].count = (last.count ?? 1) + 1
        result[result.count - 1].evidence = [last.evidence.first, own.evidence.first].compactMap { $0 }
      } else {
        result.append(own)
      }
    }
    return result
  }

  func explain(_ campaign: Campaign, _ finding: inout Finding) {
    if let id = campaign.configuration {
      let members = group.symbols[id].members.map(group.symbols.canonical)
      if !members.isEmpty, !members.contains(campaign.server) {
        finding.reason = .notInConfiguration
        return
      }
    }
    if saysThatItHasNoVote(in: campaign) {
      finding.reason = .notInConfiguration
      return
    }
    let all = decisions(on: campaign)
    let decisions = all.filter { !$0.isGranted }
    let stales = (decisions + refusalsOfSuccessors(of: campaign)).filter {
      isStale($0) && !wasLost($0, campaign)
    }
    if let stale = stales.first {
      finding.reason = .staleLog
      finding.others = stales.map(\.voter).uniqued
      finding.evidence.append(stale.stamp.position)
      finding.count = deficit(stale)
      let refusers = Set(campaign.refused.map(\.voter)).union(decisions.map(\.voter))
      if refusers.count > finding.others.count { finding.total = refusers.count }
      finding.index = stale.state.lastLog.index.value
      finding.earlierIndex = stale.vote.lastLogIndex.value
      if stale.state.lastLog.term != stale.vote.lastLogTerm {
        finding.entryTerm = stale.state.lastLog.term.value
        finding.earlierEntryTerm = stale.vote.lastLogTerm.value
      }
      return
    }
    // Whose term another one won lost it to that one, whatever voters say of it.
    if winner(of: campaign) != nil {
      explainByOutcome(campaign, all, &finding)
      return
    }
    if let split = decisions.first(where: { hasVotedOther($0, campaign) }), !campaign.isPreVote {
      finding.reason = .splitVote
      finding.others = [split.state.votedFor.value ?? nil].compactMap { $0 }
      finding.evidence.append(split.stamp.position)
      return
    }
    let loyal = decisions.filter { $0.state.leader != nil && $0.state.leader != campaign.server }
    if let known = loyal.first {
      finding.reason = .leaderKnown
      finding.others = loyal.map(\.voter).uniqued
      finding.evidence.append(known.stamp.position)
      return
    }
    explainByOutcome(campaign, all, &finding)
  }

  private func explainByOutcome(_ campaign: Campaign, _ all: [Refusal], _ finding: inout Finding) {
    let decisions = all.filter { !$0.isGranted }
    if let end = campaign.end { finding.evidence.append(end.position) }
    if let winner = winner(of: campaign) {
      finding.reason = .lostToAnother
      finding.others = [winner]
      return
    }
    let rivals = rivals(of: campaign)
    // That it had its rival's vote against it is shown by an answer only; one without a log may have won.
    if !rivals.isEmpty, !campaign.refused.isEmpty || !decisions.isEmpty {
      finding.reason = rivals.contains { group.history(of: $0) == nil } ? .rival : .splitVote
      finding.others = rivals
      return
    }
    switch campaign.outcome {
    case .restarted, .stopped:
      finding.reason = .restarted
      return
    case .another(let leader):
      finding.reason = .superseded
      finding.others = [leader]
      return
    case .higherTerm(let by):
      finding.reason = .superseded
      finding.others = by.map { [$0] } ?? []
      return
    case .won, .again, .gaveUp, .open: break
    }
    let answered = Set(campaign.answered).union(all.map(\.voter))
    let silent = campaign.asked.filter { !answered.contains($0) }
    if case .open = campaign.outcome, campaign.refused.isEmpty, decisions.isEmpty {
      finding.reason = .endNotShown
      finding.others = silent
      return
    }
    if campaign.asked.isEmpty, campaign.answered.isEmpty, decisions.isEmpty,
      group.campaigns.contains(where: { !$0.asked.isEmpty })
    {
      finding.reason = .noAnswer
      return
    }
    let granted = Set(campaign.granted).union(all.filter(\.isGranted).map(\.voter))
    let needed = group.majority - 1 - granted.count
    if needed > 0, silent.count >= needed, campaign.refused.isEmpty {
      finding.reason = .noAnswer
      finding.others = silent
      return
    }
    // The other one may have campaigned later; where nobody answered, it took no vote away.
    if !rivals.isEmpty {
      finding.reason = .rival
      finding.others = rivals
      return
    }
    if case .again = campaign.outcome, campaign.refused.isEmpty {
      finding.reason = .timedOut
      return
    }
    finding.reason = .unknown
    finding.others = (campaign.refused.map(\.voter) + decisions.map(\.voter)).uniqued
    finding.evidence += (campaign.refused.map(\.at) + decisions.map(\.stamp)).prefix(2).map(\.position)
    finding.evidence = finding.evidence.uniqued
  }
}

extension ServerRecord {
  fileprivate var tellsOfRefusals: Bool {
    troubles.contains {
      [.requestIgnored, .quorumRefused].contains($0.trouble) || $0.trouble == .notVoter && $0.peer != nil
    }
  }
}

extension Finding {
  /// Whether a server tells that it has no vote itself: that is a matter of the membership, with or without a campaign.
  var isOfNonvoter: Bool { trouble == .notVoter && others.isEmpty }
}
