import TraceEvents
import TraceHistory

/// The reasons for rejected votes, according to the voters' own lines.
extension Campaigns {
  /// The voters' decisions on a campaign; for a pre-vote, preferably those made in the candidate's term.
  func decisions(on campaign: Campaign) -> [Refusal] {
    guard campaign.isPreVote else {
      let key = RefusalKey(candidate: campaign.server, term: campaign.term, isPreVote: false)
      return refusals[key] ?? refusalsWithoutTerm(of: campaign.server)
    }
    let all = refusals[RefusalKey(candidate: campaign.server, term: nil, isPreVote: true), default: []]
    let possible = all.filter { refusal in
      if let log = campaign.log, refusal.candidateLog.isCertainlyOther(than: log) { return false }
      guard let term = campaign.term else { return true }
      if let last = refusal.candidateLog.term.value, last > term { return false }
      return refusal.state.term.map { $0 >= term } ?? true
    }
    // A voter in a later term answered late, or answered another round.
    let prompt = possible.filter { $0.state.term == campaign.term }
    guard prompt.isEmpty, !possible.isEmpty else { return prompt }
    let hasOthers = group.campaigns.contains {
      $0.isPreVote && $0.server == campaign.server && $0.term != campaign.term
    }
    // Only the candidate's log ties such a line to one of several rounds.
    return hasOthers ? possible.filter(\.candidateLog.hasKnownIndexOrTerm) : possible
  }

  /// The rejections by voters that campaigned in the next term, with the logs that they had then.
  ///
  /// If the rejected campaign's term had no leader, their logs did not change in between.
  func refusalsOfSuccessors(of campaign: Campaign) -> [Refusal] {
    guard let term = campaign.electionTerm, let log = campaign.log, winner(of: campaign) == nil,
      rivals(of: campaign).isEmpty, decisions(on: campaign).allSatisfy(\.vote.isGranted)
    else { return [] }
    let vote = VoteDecision(
      candidate: campaign.server, term: .known(term), isGranted: false, isPreVote: false,
      lastLogIndex: log.index, lastLogTerm: log.term)
    return campaign.refused.compactMap { voter, _ in
      guard let place = group.campaign(of: voter, in: Term(term.rawValue &+ 1)),
        let own = group.campaigns[place].log
      else { return nil }
      let state = VoterState(term: term, votedFor: .unknown, leader: nil, lastLog: own, logIsShown: true)
      return Refusal(voter: voter, vote: vote, state: state, stamp: group.campaigns[place].begin)
    }
  }

  /// Whether the server's configuration omits it, or it reports during the campaign that it is not a voter.
  func lacksVote(in campaign: Campaign) -> Bool {
    if let configuration = campaign.configuration {
      let members = group.symbols[configuration].members.map(group.symbols.canonical)
      if !members.isEmpty, !members.contains(campaign.server) { return true }
    }
    guard let record = group.history(of: campaign.server) else { return false }
    return record.votelessReports.contains { $0.peer == nil && $0.overlapsLines(of: campaign) }
  }

  /// The decisions that name no term, if all have the same reason, which then applies to any of the campaigns.
  func refusalsWithoutTerm(of candidate: ServerID) -> [Refusal] {
    let all = refusals[RefusalKey(candidate: candidate, term: nil, isPreVote: false), default: []]
    let areAlike =
      all.allSatisfy { isStale($0) }
      || all.allSatisfy { !isStale($0) && $0.state.knowsLeader(otherThan: candidate) }
    return areAlike ? all : []
  }

  /// The campaigns that are known only from rejections without a term.
  var termless: [FailedCampaign] {
    group.attempts.filter { !refusalsWithoutTerm(of: $0.server).isEmpty }.map { attempts in
      let first = Stamp(at: attempts.lines[0])
      var failure = failure(of: Campaign(server: attempts.server, isPreVote: false, begin: first))
      // Other voters may have granted their votes.
      failure.isOpen = true
      return failure
    }
  }

  /// Whether the candidate's log was less up-to-date than the voter's.
  func isStale(_ refusal: Refusal) -> Bool {
    let own = refusal.candidateLog
    let other = refusal.state.lastLog
    if own.isCertainlyBehind(other) { return true }
    // A rejection that logs nothing but the two last indices was decided by comparing them.
    guard !refusal.vote.isGranted, !own.term.isKnown, !other.term.isKnown, refusal.state.leader == nil,
      !refusal.state.votedFor.isKnown, let index = own.index.value, let last = other.index.value
    else { return false }
    return index < last
  }

  /// Whether the vote was unavailable regardless of the logs: the voter had voted for another server or had entries of that term.
  func wasLost(_ refusal: Refusal, _ campaign: Campaign) -> Bool {
    guard let term = campaign.electionTerm else { return false }
    if let last = refusal.state.lastLog.term.value, last >= term { return true }
    return hasVotedOther(refusal, campaign)
  }

  /// The number of entries that the candidate lacks; nil if the terms of the last entries differ.
  func deficit(_ refusal: Refusal) -> Int? {
    guard refusal.candidateLog.term == refusal.state.lastLog.term, let own = refusal.candidateLog.index.value,
      let other = refusal.state.lastLog.index.value, other > own
    else { return nil }
    return Int(clamping: other.rawValue - own.rawValue)
  }

  func hasVotedOther(_ refusal: Refusal, _ campaign: Campaign) -> Bool {
    guard case .known(let voted?) = refusal.state.votedFor, voted != campaign.server else { return false }
    // A vote in an earlier term does not count.
    return refusal.state.term == campaign.term
  }
}

extension Campaigns.Refusal {
  fileprivate var candidateLog: LogEnd { LogEnd(index: vote.lastLogIndex, term: vote.lastLogTerm) }
}

extension VoterState {
  func knowsLeader(otherThan candidate: ServerID) -> Bool { leader != nil && leader != candidate }
}

extension Sign {
  /// Whether its lines overlap those of a campaign, in the same file.
  fileprivate func overlapsLines(of campaign: Campaign) -> Bool {
    let begin = campaign.begin.position
    guard last.position.file == begin.file, last.position >= begin else { return false }
    guard let end = campaign.end else { return true }
    return first.position <= end.position
  }
}

extension LogEnd {
  var hasKnownIndexOrTerm: Bool { index.isKnown || term.isKnown }

  func isCertainlyOther(than other: LogEnd) -> Bool {
    if let own = index.value, let index = other.index.value, own != index { return true }
    if let own = term.value, let term = other.term.value, own != term { return true }
    return false
  }
}
