import TraceCore

/// Votes: one per term, for a candidate that asked and whose log is at least as up-to-date as the voter's.
///
/// Raft §5.2, §5.4.1 and Figure 2 (RequestVote RPC).
extension Replay {
  /// Takes in the vote that a line shows.
  mutating func settleVote(_ line: ReplayLine) {
    let s = line.slot
    guard case .known(let shown) = line.event.observation.votedFor else {
      // A vote that is not shown may have been given.
      if !line.isContinued, servers[s].vote == .known(nil) { servers[s].vote = .unknown }
      return
    }
    guard servers[s].term != nil, case .known(let vote) = servers[s].vote else {
      return recordVote(for: shown, line)
    }
    findings.tested()
    if shown == vote { return }
    if vote == nil, let shown { return giveVote(to: shown, nil, line) }
    refuteChange(of: vote, to: shown, line)
  }

  /// Checks and records a vote decision.
  mutating func decide(_ decision: VoteDecision, _ line: ReplayLine) {
    let s = line.slot
    guard decision.isGranted, !decision.isPreVote, let term = servers[s].term, let asked = decision.term.value
    else { return }
    guard asked <= term else { return }
    if asked < term {
      return findings.refute(
        line, .voted(candidate: decision.candidate, asked),
        [NearMiss(of: .messageOfCurrentTerm, expected: .term(term), found: .term(asked))],
        because: [servers[s].lines.role, causeWitness(s)])
    }
    guard case .known(let vote) = servers[s].vote else { return recordVote(for: decision.candidate, line) }
    findings.tested()
    if vote == nil { return giveVote(to: decision.candidate, decision, line) }
    if RaftCondition.mayVote(for: decision.candidate, votedFor: vote) { return }
    refuteChange(of: vote, to: decision.candidate, line)
  }

  /// Checks and records a server's first vote in its term.
  mutating func giveVote(to candidate: ServerID, _ decision: VoteDecision?, _ line: ReplayLine) {
    let s = line.slot
    if let miss = missOfVote(for: candidate, decision, line) {
      findings.refute(
        line, .voted(candidate: candidate, servers[s].term ?? .zero), [miss],
        because: [causeWitness(s), servers[s].lines.log, servers[s].lines.role])
    }
    recordVote(for: candidate, line)
  }

  private mutating func refuteChange(of vote: ServerID?, to shown: ServerID?, _ line: ReplayLine) {
    let s = line.slot
    let term = servers[s].term ?? .zero
    findings.refute(
      line, shown.map { .voted(candidate: $0, term) } ?? .votedForNobody(term),
      [NearMiss(of: .voteIsKept, expected: .server(vote), found: .server(shown))],
      because: [servers[s].lines.vote, causeWitness(s)])
    recordVote(for: shown, line)
  }

  private mutating func recordVote(for candidate: ServerID?, _ line: ReplayLine) {
    let s = line.slot
    servers[s].vote = .known(candidate)
    guard let candidate, let term = servers[s].term else { return servers[s].lines.vote = nil }
    servers[s].lines.vote = line.witness(.voted(candidate: candidate, term))
  }

  private mutating func missOfVote(
    for candidate: ServerID, _ decision: VoteDecision?, _ line: ReplayLine
  ) -> NearMiss? {
    let s = line.slot
    if candidate == line.event.server {
      guard line.kinds.showsRoles, let role = servers[s].role, role == .follower || role == .learner,
        !line.has(.asksItself)
      else {
        return nil
      }
      return NearMiss(of: .ownVoteInCampaign, expected: .role(.candidate), found: .role(role))
    }
    if line.dialect.showsMessages { return missOfAskedVote(for: candidate, line) }
    if let decision, let miss = missOfLog(decision.lastLog.value, line) { return miss }
    return line.dialect.isOrdered ? missOfSeenVote(for: candidate, line) : nil
  }

  /// In a trace with messages, the last one received must be the candidate's request in this term.
  private func missOfAskedVote(for candidate: ServerID, _ line: ReplayLine) -> NearMiss? {
    let s = line.slot
    if servers[s].mayFollowUnseenCause { return nil }
    guard let message = servers[s].cause?.message, case .requestVoteRequest(let request) = message.body else {
      return NearMiss(of: .voteIsAsked, expected: .server(candidate), found: .server(nil))
    }
    guard message.source == candidate else {
      return NearMiss(of: .voteIsAsked, expected: .server(candidate), found: .server(message.source))
    }
    if let own = servers[s].term, let asked = message.term.value, asked != own {
      return NearMiss(of: .voteIsAsked, expected: .term(own), found: .term(asked))
    }
    return missOfLog(request.lastLog.value, line)
  }

  /// The failed requirement if the candidate's log is known to be less up-to-date than the voter's.
  private func missOfLog(_ candidate: LogPosition?, _ line: ReplayLine) -> NearMiss? {
    guard let candidate, let own = servers[line.slot].log.end,
      !RaftCondition.isUpToDate(candidate, comparedWith: own),
      !line.has(.comparesCommittableLogs)
    else { return nil }
    return NearMiss(of: .voteLogUpToDate, expected: .position(own), found: .position(candidate))
  }

  /// In a trace without messages, the candidate's own lines must show a campaign in the term.
  private func missOfSeenVote(for candidate: ServerID, _ line: ReplayLine) -> NearMiss? {
    let s = line.slot
    guard let peer = peer(candidate, of: s), let term = peer.term,
      let own = servers[s].term
    else { return nil }
    if term < own, line.kinds.showsRoles {
      return NearMiss(of: .voteIsAsked, expected: .server(candidate), found: .server(nil))
    }
    guard term == own, peer.role == .candidate else { return nil }
    return missOfLog(peer.log.end, line)
  }
}

extension ReplayedLog {
  /// Term and index of the last entry, where both are known.
  var end: LogPosition? {
    guard let last, let lastTerm else { return nil }
    return LogPosition(term: lastTerm, index: last)
  }
}
