import RaftModel
import TraceFormat
import TraceHistory

/// Campaigns, votes and roles.
extension ScheduleBuilder {
  /// Begins a campaign; the following requests, or else the term, show whether TimeoutNow or the election timer caused it.
  mutating func takeCampaign(_ line: Line) -> Int? {
    let i = line.server
    if let step = steps.open(of: i), !steps[step].hasCampaigned, !steps[step].hasOwnVote,
      case .receive(let packet, again: _) = steps[step].action, packet.kind == .timeoutNow,
      lookahead(line).campaignIsTransfer ?? (packet.term >= self[i].currentTerm)
    {
      return join(line)
    }
    return begin(.electionTimeout(i), at: i, line)
  }

  mutating func takeRole(_ role: Role, _ line: Line) -> Int? {
    switch role {
    case .follower: takeFollower(line)
    case .learner: takeLearner(line)
    case .preCandidate, .candidate: takeCandidate(role, line)
    case .leader: takeWin(line)
    }
  }

  private mutating func takeLearner(_ line: Line) -> Int? {
    features.note(Role.learner)
    self[line.server].set(Role.learner)
    return join(line)
  }

  /// A leader that steps down in its own term, without a message and while still a member, has lost its quorum.
  private mutating func takeFollower(_ line: Line) -> Int? {
    let i = line.server
    let view = self[i]
    let term = currentTerm(at: line)
    let stepsDown = view.role == .leader && term == view.currentTerm && !isExplained(i) && !isRemoved(i)
    self[i].set(Role.follower)
    guard stepsDown else { return join(line) }
    features.options.hasCheckQuorum = true
    return begin(.stepDown(i), at: i, line)
  }

  /// Whether the open step, a restart or a message with a higher term or from a leader, explains a change to follower.
  private func isExplained(_ i: ServerID) -> Bool {
    guard let step = steps.open(of: i) else { return true }
    if steps[step].awaitsStart { return true }
    if case .restart = steps[step].action { return true }
    guard case .receive(let packet, again: _) = steps[step].action, packet.bindsReceiver else { return false }
    return packet.term > steps[step].termBefore
      || packet.kind == .appendEntriesRequest && packet.term == steps[step].termBefore
  }

  /// Whether a committed configuration excludes the server and its open step advanced the commit index.
  private func isRemoved(_ i: ServerID) -> Bool {
    let log = self[i].log
    guard !log.membership.voters.isEmpty, !log.membership.allVoters.contains(i) else { return false }
    guard log.membershipIndex <= self[i].commitIndex, let step = steps.open(of: i) else { return false }
    return steps[step].hasCommitted
  }

  private mutating func takeCandidate(_ role: Role, _ line: Line) -> Int? {
    let i = line.server
    features.note(role)
    let isPreCandidate = self[i].role == .preCandidate
    var step = steps.open(of: i)
    if let open = step, !steps[open].mayCampaign || steps[open].roles.contains(role) { step = nil }
    if role == .candidate, isPreCandidate, survey.hides(.preVoteResponse) {
      step = implyGrants(to: i, isPreVote: true) ?? step
    }
    let campaign = step ?? begin(.electionTimeout(i), at: i, line)
    steps[campaign].hasCampaigned = true
    steps[campaign].roles.append(role)
    self[i].set(role)
    if role == .candidate { self[i].votesGranted = ServerSet([i]) }
    return join(line, campaign)
  }

  mutating func takeVote(_ vote: VoteDecision, _ line: Line) -> Int? {
    let i = line.server
    guard let candidate = numbers[vote.candidate] else { return join(line) }
    let term = vote.term.value ?? currentTerm(at: line)
    if vote.isGranted { note(Campaign(candidate: candidate, term: term, isPreVote: vote.isPreVote), by: i) }
    let step = candidate == i ? takeOwnVote(vote, line) : takeGrant(vote, candidate, term, line)
    if vote.isGranted, !vote.isPreVote, vote.term.isKnown {
      self[i].setTerm(term)
      self[i].set(vote: candidate)
    }
    return step
  }

  mutating func note(_ campaign: Campaign, by voter: ServerID) {
    if grants[campaign]?.contains(voter) != true { grants[campaign, default: []].append(voter) }
  }

  private mutating func takeOwnVote(_ vote: VoteDecision, _ line: Line) -> Int? {
    let i = line.server
    if let step = steps.open(of: i), steps[step].mayCampaign,
      !steps[step].hasOwnVote || steps[step].hasCampaigned
    {
      steps[step].hasOwnVote = true
      return join(line)
    }
    if let step = campaign(of: i) { return join(line, step) }
    return beginCampaign(withOwnVote: line)
  }

  /// Begins a campaign whose first line shows the server's vote for itself.
  mutating func beginCampaign(withOwnVote line: Line) -> Int {
    let step = begin(.electionTimeout(line.server), at: line.server, line)
    steps[step].hasOwnVote = true
    return step
  }

  /// The latest campaign of a server that still waits for its own vote.
  private func campaign(of i: ServerID) -> Int? {
    steps.latest(of: i, where: { $0.mayCampaign && $0.hasCampaigned && !$0.hasOwnVote })
  }

  private mutating func takeGrant(
    _ vote: VoteDecision, _ candidate: ServerID, _ term: Term, _ line: Line
  ) -> Int? {
    let kind: Packet.Kind = vote.isPreVote ? .preVoteRequest : .requestVoteRequest
    let request = steps.latest(
      of: line.server,
      where: {
        $0.action.received?.kind == kind && $0.action.received?.source == candidate
          && !$0.isDecided
      })
    if let request {
      steps[request].isDecided = true
      return join(line, request)
    }
    let type: MessageType = vote.isPreVote ? .preVoteRequest : .requestVoteRequest
    if !survey.hides(type) { return join(line) }
    return takeGrant(
      to: candidate, term: term, isPreVote: vote.isPreVote, lastLog: vote.lastLog.value, line)
  }

  /// Begins a step that receives an inferred vote request, for a decision whose request has no line.
  mutating func takeGrant(
    to candidate: ServerID, term: Term, isPreVote: Bool, lastLog: LogPosition? = nil, _ line: Line
  ) -> Int? {
    let lastLog = lastLog ?? self[candidate].log.last
    let packet: Packet =
      isPreVote
      ? .preVoteRequest(from: candidate, to: line.server, term: term, lastLog: lastLog)
      : .requestVoteRequest(from: candidate, to: line.server, term: term, lastLog: lastLog)
    if isPreVote { features.options.hasPreVote = true }
    let step = receive(network.mostSimilar(to: packet) ?? packet, line)
    steps[step].isDecided = true
    return step
  }

  mutating func takeWin(_ line: Line) -> Int? {
    let i = line.server
    if let term = line.event.observation.currentTerm.value { self[i].setTerm(term) }
    var step = steps.open(of: i)
    if survey.hides(.requestVoteResponse), self[i].role != .leader {
      step = implyGrants(to: i, isPreVote: false) ?? step
    }
    self[i].set(Role.leader)
    payloads.note(leader: i, of: self[i].currentTerm)
    if let step { steps[step].hasWon = true }
    return join(line, step)
  }

  /// Adds the replies of the voters that are known to have granted their votes, if the trace shows no receipts.
  private mutating func implyGrants(to i: ServerID, isPreVote: Bool) -> Int? {
    let view = self[i]
    let term = isPreVote ? Term(view.currentTerm.rawValue + 1) : view.currentTerm
    var granted = view.votesGranted.inserting(i)
    var step: Int?
    for voter in grants[Campaign(candidate: i, term: term, isPreVote: isPreVote)] ?? [] {
      guard !view.log.membership.hasQuorum(granted) else { break }
      guard !granted.contains(voter) else { continue }
      granted.insert(voter)
      let packet: Packet =
        isPreVote
        ? .preVoteResponse(from: voter, to: i, term: term, voteGranted: true)
        : .requestVoteResponse(from: voter, to: i, term: term, voteGranted: true)
      step = receive(packet, nil)
    }
    return step
  }
}
