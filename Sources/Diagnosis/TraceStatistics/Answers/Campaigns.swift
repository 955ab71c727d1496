import LoggedErrors
import TraceEvents
import TraceHistory

/// Explains why each campaign failed.
///
/// Raft §5.2, §5.4.1; dissertation §9.6 for pre-votes, §4.2.3 for voters that know a leader. The voters' own lines take
/// precedence over the candidate's view.
struct Campaigns {
  let group: GroupRecord
  let refusals: [RefusalKey: [Refusal]]
  /// The candidates of each term, without pre-votes.
  let rivals: [Term: [ServerID]]
  /// Whether the logs show whom a candidate asks for votes.
  private let showsRequests: Bool

  struct RefusalKey: Hashable {
    var candidate: ServerID
    var term: Term?
    var isPreVote: Bool
  }

  /// A voter's decision on a vote request; despite the name, the vote may have been granted.
  struct Refusal {
    var voter: ServerID
    var vote: VoteDecision
    var state: VoterState
    var stamp: Stamp
  }

  init(_ group: GroupRecord) {
    self.group = group
    var refusals: [RefusalKey: [Refusal]] = [:]
    for history in group.servers {
      for milestone in history.milestones {
        guard case .decided(let vote, let state) = milestone.kind, vote.candidate != history.server else {
          continue
        }
        let term = vote.isPreVote ? nil : vote.term.value
        // Only failed campaigns are explained.
        if let term, group.hasLed(vote.candidate, term) { continue }
        let key = RefusalKey(candidate: vote.candidate, term: term, isPreVote: vote.isPreVote)
        refusals[key, default: []].append(
          Refusal(voter: history.server, vote: vote, state: state, stamp: milestone.stamp))
      }
    }
    self.refusals = refusals
    rivals = group.candidatesByTerm()
    showsRequests = group.campaigns.contains { !$0.asked.isEmpty }
  }

  var answer: StatisticsAnswer {
    let campaigns = group.allCampaigns
    let termless = termless + failedAttempts
    guard !campaigns.isEmpty || !termless.isEmpty || group.servers.contains(where: \.logsRefusals) else {
      return .notObservable(.campaigns, [.votes] + group.missingLogs)
    }
    let failed = campaigns.filter { !hasWon($0) }
    var failures = failed.filter { !$0.isPreVote }.map { failure(of: $0) }
    failures += preVotes(failed.filter(\.isPreVote)) + termless
    failures.sort { ($0.term ?? .zero) < ($1.term ?? .zero) }
    let refusals = group.troubles([.notVoter, .requestIgnored, .quorumRefused]).filter { !$0.isFromNonvoter }
    let isIncomplete = failures.contains { [.unknown, .noAnswer, .endNotShown].contains($0.cause) }
    return StatisticsAnswer(
      .campaigns, group.troubles([.secondVote]), splitVotes.asList, fallingBehind, repeatedTerms, failures,
      refusals,
      missing: isIncomplete ? group.missingLogs : [])
  }

  private func hasWon(_ campaign: Campaign) -> Bool {
    if case .won = campaign.outcome { return true }
    guard let term = campaign.electionTerm else { return false }
    return group.hasLed(campaign.server, term)
  }

  func failure(of campaign: Campaign) -> FailedCampaign {
    var failure = FailedCampaign(
      server: campaign.server, term: campaign.term, isPreVote: campaign.isPreVote,
      lines: [campaign.begin.position])
    explain(campaign, &failure)
    if case .open = campaign.outcome, failure.cause != .lostToAnother {
      failure.isOpen = true
      if !campaign.asked.isEmpty {
        failure.votes = campaign.granted.count + 1
        failure.asked = voterCount(ofOpen: campaign)
      }
    }
    return failure
  }

  /// The number of servers that an unfinished campaign asked, with the candidate; nil if requests may be missing.
  ///
  /// The end of the log may cut the requests short, unless errors follow later, or other lines show as many voters.
  private func voterCount(ofOpen campaign: Campaign) -> Int? {
    let count = Set(campaign.asked + campaign.answered).count + 1
    if !campaign.answered.isEmpty || logsErrors(after: campaign) { return count }
    if group.showsMembership, group.voters.count == count { return count }
    let finished = group.campaigns(of: campaign.server).lazy.filter { $0.end != nil }
    return finished.contains { $0.asked.count + 1 == count } ? count : nil
  }

  /// Whether the candidate logs a problem after the time by which all its requests had left.
  private func logsErrors(after campaign: Campaign) -> Bool {
    guard let begin = campaign.begin.time.value, let record = group.history(of: campaign.server) else {
      return false
    }
    return record.signs.contains { $0.last.time.value.isAfter(begin + Thresholds.jitter) }
  }

  /// Merges a server's consecutive pre-vote rounds that failed for the same reason.
  private func preVotes(_ campaigns: [Campaign]) -> [FailedCampaign] {
    var result: [FailedCampaign] = []
    for (i, campaign) in campaigns.enumerated() {
      var own = failure(of: campaign)
      own.repetitions = 1
      if let last = result.last, !campaigns[i - 1].showsContact(before: campaign), last.server == own.server,
        last.isOpen == own.isOpen, last.cause == own.cause,
        last.term == own.term, last.others == own.others
      {
        result[result.count - 1].repetitions = (last.repetitions ?? 1) + 1
        result[result.count - 1].lines = [last.lines.first, own.lines.first].compactMap { $0 }
      } else {
        result.append(own)
      }
    }
    return result
  }

  /// Sets the cause of a failure; the causes are tried from the most specific to the least.
  private func explain(_ campaign: Campaign, _ failure: inout FailedCampaign) {
    guard !lacksVote(in: campaign) else { return failure.cause = .notInConfiguration }
    let all = decisions(on: campaign)
    let decisions = all.filter { !$0.vote.isGranted }
    let stales = (decisions + refusalsOfSuccessors(of: campaign)).filter {
      isStale($0) && !wasLost($0, campaign)
    }
    if let stale = stales.first {
      failure.blame(.staleLog, on: stales.map(\.voter), at: [stale.stamp])
      var log = FailedCampaign.StaleLog(
        index: stale.vote.lastLogIndex.value, voterIndex: stale.state.lastLog.index.value,
        deficit: deficit(stale))
      let refusers = Set(campaign.refused.map(\.voter)).union(decisions.map(\.voter))
      if refusers.count > failure.others.count { log.rejections = refusers.count }
      if stale.state.lastLog.term != stale.vote.lastLogTerm {
        log.term = stale.vote.lastLogTerm.value
        log.voterTerm = stale.state.lastLog.term.value
      }
      failure.staleLog = log
      return
    }
    // If another server won the term, that is the cause, whatever reasons the voters give.
    if let winner = winner(of: campaign) {
      return failure.blame(.lostToAnother, on: [winner], at: campaign.end.asList)
    }
    if let split = decisions.first(where: { hasVotedOther($0, campaign) }), !campaign.isPreVote {
      return failure.blame(.splitVote, on: (split.state.votedFor.value ?? nil).asList, at: [split.stamp])
    }
    let loyal = decisions.filter {
      $0.state.knowsLeader(otherThan: campaign.server) && $0.mayAnswer(campaign)
    }
    if let known = loyal.first {
      return failure.blame(.leaderKnown, on: loyal.map(\.voter), at: [known.stamp])
    }
    if let (cause, others) = cause(byOutcomeOf: campaign, all) {
      return failure.blame(cause, on: others, at: campaign.end.asList)
    }
    let rejections = campaign.refused + decisions.map { (voter: $0.voter, at: $0.stamp) }
    failure.blame(
      .unknown, on: rejections.map(\.voter), at: campaign.end.asList + rejections.prefix(2).map(\.at))
    failure.lines = failure.lines.uniqued
  }

  private func cause(byOutcomeOf campaign: Campaign, _ all: [Refusal]) -> (FailedCampaign.Cause, [ServerID])?
  {
    let isRejected = !campaign.refused.isEmpty || all.contains { !$0.vote.isGranted }
    let answered = Set(campaign.answered).union(all.map(\.voter))
    let silent = campaign.asked.filter { !answered.contains($0) }
    let rivals = rivals(of: campaign)
    // Only a rejection proves a split vote, and a rival without a log may have won.
    if !rivals.isEmpty, isRejected {
      return (rivals.contains { group.history(of: $0) == nil } ? .rival : .splitVote, rivals)
    }
    switch campaign.outcome {
    case .restarted, .stopped: return (.restarted, [])
    case .another(let leader): return (.superseded, [leader])
    case .higherTerm(let by): return (.superseded, by.asList)
    case .open where !isRejected: return (.endNotShown, silent)
    case .won, .again, .gaveUp, .open: break
    }
    if campaign.asked.isEmpty, campaign.answered.isEmpty, !isRejected, showsRequests {
      return (.noAnswer, [])
    }
    let granted = Set(campaign.granted).union(all.filter(\.vote.isGranted).map(\.voter))
    // The candidate's own vote is not in `granted`.
    let needed = group.majority - 1 - granted.count
    if needed > 0, silent.count >= needed, campaign.refused.isEmpty { return (.noAnswer, silent) }
    // Without a rejection this is not a split vote: the rival may have campaigned later.
    if !rivals.isEmpty { return (.rival, rivals) }
    if case .again = campaign.outcome, campaign.refused.isEmpty { return (.timedOut, []) }
    return nil
  }
}

extension Campaign {
  /// The term in which the candidate would lead; nil for a pre-vote, or if no line shows it.
  var electionTerm: Term? { isPreVote ? nil : term }
}

extension Campaigns.Refusal {
  /// If no term ties a rejection to the campaign, one that is minutes away probably answers another campaign.
  fileprivate func mayAnswer(_ campaign: Campaign) -> Bool {
    if vote.term.isKnown || state.term != nil { return true }
    let distance = campaign.begin.duration(to: stamp) ?? stamp.duration(to: campaign.begin)
    return !distance.isOver(Thresholds.longestTimeout * 5)
  }
}

extension FailedCampaign {
  fileprivate mutating func blame(_ cause: Cause, on servers: [ServerID], at stamps: [Stamp]) {
    self.cause = cause
    others = servers.uniqued
    lines += stamps.map(\.position)
  }
}

extension ServerRecord {
  fileprivate var logsRefusals: Bool {
    signs.contains { sign in
      switch sign.trouble {
      case .requestIgnored, .quorumRefused: true
      case .notVoter: sign.peer != nil
      default: false
      }
    }
  }
}
