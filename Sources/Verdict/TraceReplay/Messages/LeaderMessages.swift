import TraceCore

/// The requests of a candidate or a leader, against the responses that it received.
///
/// Raft §5.2, §5.3, §5.4.2 and Figure 2 (Candidates, Leaders).
///
/// A parameter `k` is the index of a term's campaign in the server's `campaigns`.
extension MessageReplay {
  private static let recentRequestMaximum = 4096

  mutating func sendRequest(_ message: Message, as original: Message, to peer: ServerID, _ line: Line) {
    let s = line.slot
    guard let term = message.term.value else { return }
    let witness = line.event.witness(.sent(original))
    servers[s].possible.limitInitialTerm(to: term)
    // After a restart, a request may come from the killed process.
    if servers[s].restart == nil { enter(term, witness, line) }
    guard let k = servers[s].campaign(term) else { return }
    switch message.body {
    case .requestVoteRequest(let request): requestVote(request, k, witness, line)
    case .appendEntriesRequest(let request):
      lead(k, witness, line)
      noteSent(request.reach ?? LogIndex(.max), to: peer, k, line)
      // A server that has heard of a later leader may have read its log after that.
      if servers[s].sender.leaderTerm <= term { checkEntries(request, message, k, witness, line) }
      // The entries of a term that this process has won did not exist when it started.
      if let own = request.entries.entries.first(where: { $0.term == .known(term) }),
        servers[s].campaigns[k].request != nil
      {
        servers[s].firstNewIndex = min(servers[s].firstNewIndex, own.index)
      }
    case .installSnapshotRequest(let request):
      lead(k, witness, line)
      noteSent(request.snapshot.lastIncludedIndex, to: peer, k, line)
    default: break
    }
    // A leader that was elected again may have read the index in its latest term.
    guard let commit = original.body.commit else { return }
    checkCommit(commit, servers[s].latestLeadership(since: k), witness.statement, line)
  }

  private mutating func requestVote(_ request: RequestVoteRequest, _ k: Int, _ witness: Witness, _ line: Line)
  {
    let s = line.slot
    guard servers[s].campaigns[k].leads == nil else { return }
    guard servers[s].campaigns[k].request == nil else {
      // A crash may have undone an earlier campaign in the same term.
      if request.lastLog.value != servers[s].campaigns[k].lastLog { servers[s].campaigns[k].lastLog = nil }
      return
    }
    servers[s].campaigns[k].request = witness
    if let last = request.lastLog.value {
      let term = servers[s].campaigns[k].term
      if term == Term(1) { noteFounding(last, line) }
      checkSnapshotTerm(last, isCommitted: false, witness.statement, term, line)
      if groups[line.group].understated[line.event.server]?.term != term {
        checkCandidateLog(last, in: term, witness, line)
      }
      if groups[line.group].understated[line.event.server]?.term != term {
        servers[s].campaigns[k].lastLog = last
      }
    }
    servers[s].campaigns[k].moment = moment(line)
    quorums.noteCampaign(
      in: servers[s].campaigns[k].term, lastLog: servers[s].campaigns[k].lastLog, line.event, slot: s,
      dialect: line.dialect)
    let isVoter = configurations(line).allSatisfy { symbols[$0].hasVoter(line.event.server) }
    servers[s].campaigns[k].needsOwnVote = isVoter
    countVotes(k, line)
    if request.lastLogIndex == .known(.zero), servers[s].restart == nil {
      servers[s].possible.limitInitialTerm(to: .zero)
      servers[s].firstNewIndex = LogIndex(1)
    }
  }

  private mutating func noteSent(_ reach: LogIndex, to peer: ServerID, _ k: Int, _ line: Line) {
    let s = line.slot
    servers[s].campaigns[k].sent[peer] = max(servers[s].campaigns[k].sent[peer] ?? .zero, reach)
    let term = servers[s].campaigns[k].term
    groups[line.group].sentIndices[term] = max(groups[line.group].sentIndices[term] ?? .zero, reach)
    guard let rpc = line.event.rpc else { return }
    if servers[s].campaigns[k].requests.count == Self.recentRequestMaximum {
      servers[s].campaigns[k].requests = [:]
    }
    let call = MessageServer.Call(peer: peer, rpc: rpc)
    let earlier = servers[s].campaigns[k].requests[call]?.reach ?? .zero
    servers[s].campaigns[k].requests[call] = (max(earlier, reach), line.event.position)
  }

  /// The first request of a leader, or its role, shows that it has won the election.
  mutating func lead(_ k: Int, _ witness: Witness, _ line: Line) {
    let (s, server) = (line.slot, line.event.server)
    guard servers[s].campaigns[k].leads == nil else { return }
    servers[s].campaigns[k].leads = witness
    let campaign = servers[s].campaigns[k]
    servers[s].possible.noteMayLead(campaign.term)
    groups[line.group].elections[campaign.term] = campaign.moment
    if line.dialect.isOrdered { groups[line.group].electionLogs[campaign.term] = campaign.lastLog?.index }
    if let last = campaign.lastLog, last.index > .zero, last.term < campaign.term,
      servers[s].possible.hasSeen(last)
    {
      servers[s].campaigns[k].lastOlder = last
    }
    if campaign.needsOwnVote, let other = campaign.otherVote {
      let miss = NearMiss(of: .voteIsKept, expected: .server(other.candidate), found: .server(server))
      var finding = finding(
        line, witness.statement, miss, term: campaign.term, because: [other.witness, other.restart])
      if other.restart != nil, line.dialect.durability != .atOnce {
        finding.condition = .voteDelivered(campaign.term, other.candidate)
      }
      record(finding, line)
    }
    checkVotes(k, witness, line)
  }

  /// A leader sends only entries that it was elected with, and after them only entries of its own term.
  private mutating func checkEntries(
    _ request: AppendEntriesRequest, _ message: Message, _ k: Int, _ witness: Witness, _ line: Line
  ) {
    let s = line.slot
    let term = servers[s].campaigns[k].term
    noteNewEntries(of: request, line)
    let entries = request.entries.entries
    // It is enough to check the last entry of an earlier term and the first entry of the leader's own term.
    let previous = request.prevLog.value
    let older =
      entries.last { $0.term.value ?? term < term }?.position.value
      ?? previous.flatMap { $0.term < term && $0.term > .zero ? $0 : nil }
    let own =
      previous.flatMap { $0.term == term ? $0 : nil }
      ?? entries.first { $0.term == .known(term) }?.position.value
    if older != nil || own != nil, !servers[s].campaigns[k].hasWrongEntry {
      tested(.entriesSentAreOwn)
      var miss: NearMiss?
      if let older, !mayHold(older, line) {
        miss = NearMiss(of: .entriesSentAreOwn, found: .position(older))
      } else if let own, let last = servers[s].campaigns[k].lastOlder, own.index <= last.index {
        // A wrong prevLogTerm does not show that the log has changed.
        miss = NearMiss(
          of: own == previous ? .entriesSentAreOwn : .leaderKeepsLog, expected: .position(last),
          found: .position(own))
      }
      if let miss {
        var finding = finding(
          line, witness.statement, miss, term: term, because: [servers[s].campaigns[k].request])
        finding.needsConfiguration = true
        record(finding, line)
        servers[s].campaigns[k].hasWrongEntry = true
      }
    }
    servers[s].possible.offer(message)
    guard let last = entries.last else { return }
    servers[s].hold(
      Promises.Match(
        term: term, index: last.index, entryTerm: last.term.value, witness: witness, isAcknowledged: false))
  }

  mutating func receiveResponse(_ message: Message, _ line: Line) {
    let s = line.slot
    guard let term = message.term.value else {
      // `OutdatedTerms` removed the term, so the response may count for any campaign.
      for k in servers[s].campaigns.indices { count(message, k, line) }
      return
    }
    if message.body.mayBeConsent, let k = servers[s].campaign(term) { count(message, k, line) }
    if message.body.type == .appendEntriesResponse { noteReportedEnd(of: message.source, in: term, line) }
  }

  private mutating func count(_ message: Message, _ k: Int, _ line: Line) {
    let (s, peer) = (line.slot, message.source)
    let term = servers[s].campaigns[k].term
    var match: LogIndex?
    switch message.body {
    case .requestVoteResponse:
      servers[s].possible.noteMayLead(term)
      if !servers[s].campaigns[k].votes.contains(where: { $0.server == peer }) {
        servers[s].campaigns[k].votes.append(Supporter(server: peer, position: line.event.position))
      }
      countVotes(k, line)
      return noteDelivery(of: message, through: nil, line)
    case .appendEntriesResponse(let response): match = response.matchIndex.value
    case .installSnapshotResponse(let response): match = response.matchIndex.value
    default: return
    }
    let reach = line.event.rpc.flatMap { servers[s].campaigns[k].requests[.init(peer: peer, rpc: $0)]?.reach }
    if line.dialect.divergences.contains(.acknowledgesLastIndex) { match = nil }
    if message.body.type == .appendEntriesResponse {
      noteDelivery(of: message, through: match ?? reach, line)
    }
    let index = match ?? reach ?? servers[s].campaigns[k].sent[peer] ?? .zero
    let known = servers[s].campaigns[k].acknowledgements.firstIndex { $0.server == peer }
    guard index > known.map({ servers[s].campaigns[k].acknowledgements[$0].index }) ?? .zero else { return }
    if let known { servers[s].campaigns[k].acknowledgements.remove(at: known) }
    servers[s].campaigns[k].acknowledgements.append(
      Supporter(server: peer, index: index, position: line.event.position))
    countAcknowledgements(k, line)
  }

  /// Any reply may report the end of its sender's log, and so stand in for an acknowledgement that was lost.
  private mutating func noteReportedEnd(of peer: ServerID, in term: Term, _ line: Line) {
    let s = line.slot
    guard let k = servers[s].campaigns.lastIndex(where: { $0.term == term }),
      let sent = servers[s].campaigns[k].sent[peer], !holds(peer, sent, k, line)
    else { return }
    let replies = groups[line.group].replies[.init(server: peer, term: term)]
    if replies?.input != line.input { servers[s].campaigns[k].possibleEnds[peer] = sent }
    let end = min(replies?.implied ?? .zero, sent)
    guard end > .zero, !holds(peer, end, k, line) else { return }
    servers[s].campaigns[k].reportedEnds.removeAll { $0.server == peer }
    servers[s].campaigns[k].reportedEnds.append(
      Supporter(server: peer, index: end, position: line.event.position))
    countAcknowledgements(k, line)
  }

  private mutating func noteDelivery(of message: Message, through index: LogIndex?, _ line: Line) {
    guard message.body.isConsent, let term = message.term.value else { return }
    let key = MessageGroup.ServerTerm(server: message.source, term: term)
    var delivery: MessageGroup.Delivery {
      .init(index: index ?? .zero, witness: line.event.witness(.received(message)), input: line.input)
    }
    if term > groups[line.group].deliveredTerms[message.source]?.term ?? .zero {
      groups[line.group].deliveredTerms[message.source] = (term, delivery)
    }
    if message.body.type == .requestVoteResponse {
      if groups[line.group].deliveredVotes[key] == nil { groups[line.group].deliveredVotes[key] = delivery }
    } else if index ?? .zero > groups[line.group].deliveredAcknowledgements[key]?.index ?? .zero {
      groups[line.group].deliveredAcknowledgements[key] = delivery
    }
  }
}

extension MessageBody {
  /// Whether a response may grant a vote or acknowledge entries; one that does not say is counted.
  fileprivate var mayBeConsent: Bool {
    switch self {
    case .requestVoteResponse(let response): response.voteGranted != .known(false)
    case .appendEntriesResponse(let response): response.success != .known(false)
    default: isConsent
    }
  }
}
