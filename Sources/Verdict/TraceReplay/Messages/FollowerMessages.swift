import TraceCore

/// The responses of a voter or a follower, against the requests that it received and its earlier responses.
///
/// Raft §5.3, §5.4.1 and Figure 2 (the receivers of both RPCs).
extension MessageReplay {
  /// The server's promises; after a restart, only a delivered vote or acknowledgement proves a stored term.
  func promises(_ line: Line) -> Promises {
    var promises = servers[line.slot].promises
    if servers[line.slot].restart != nil, line.dialect.isOrdered,
      let (term, delivery) = groups[line.group].deliveredTerms[line.event.server],
      delivery.input == line.input, term > promises.entered?.term ?? .zero
    {
      promises.entered = Promises.Entered(term: term, witness: delivery.witness, isFromEarlierProcess: true)
    }
    return promises
  }

  /// Takes in a request; `isDoubtful` is true if `OutdatedTerms` found that it may mix two terms.
  mutating func receiveRequest(
    _ message: Message, isDoubtful: Bool, dropping dropped: [OpenRequest], _ line: Line
  ) {
    let s = line.slot
    for request in dropped {
      servers[s].possible.offer(request.message)
      servers[s].commits.settled = max(servers[s].commits.settled, servers[s].learnedCommit)
    }
    if !message.body.comesFromLeader {
      servers[s].askedTerm = max(servers[s].askedTerm, message.term.value ?? .zero)
    }
    guard let term = message.term.value, message.body.comesFromLeader else { return }
    // A value that the request does not show may be arbitrarily high.
    var (reach, commit) = (LogIndex(.max), LogIndex(.max))
    var append: AppendEntriesRequest?
    if case .appendEntriesRequest(let request) = message.body {
      (append, reach, commit) = (request, request.reach ?? reach, request.leaderCommit.value ?? commit)
      noteNewEntries(of: request, line)
    } else if case .installSnapshotRequest(let request) = message.body {
      (reach, commit) = (request.snapshot.lastIncludedIndex, request.snapshot.lastIncludedIndex)
      servers[s].commits.settled = max(servers[s].commits.settled, commit)
      if reach < servers[s].applied.order.own?.index ?? .zero {
        servers[s].applied.order.outdatedRequest = (reach, line.event.witness(.received(message)))
      }
      servers[s].commits.snapshot = request.snapshot.lastIncludedTerm.value.map {
        (LogPosition(term: $0, index: reach), line.event.witness(.received(message)))
      }
    }
    if reach > groups[line.group].sentIndices[term] ?? .zero { groups[line.group].hasEarlyReceipt = true }
    offerOpenRequests(line)
    // Another leader of the term may change the log of a candidate that wins later.
    if let k = servers[s].campaigns.lastIndex(where: { $0.term == term && $0.leads == nil }) {
      servers[s].campaigns[k].lastLog = nil
    }
    servers[s].learn(commit: commit, at: line.event.position)
    if let held = servers[s].held, term > held.term, append?.names(held) != true { servers[s].held = nil }
    if isDoubtful { (servers[s].held, servers[s].promises.acknowledged) = (nil, nil) }
    if term > servers[s].following.term {
      servers[s].commits.settled = followerCommitBound(line)
      (servers[s].commits.matched, servers[s].commits.unfounded) = (.zero, nil)
      servers[s].following = MessageServer.Following(term: term)
    }
    guard term == servers[s].following.term else {
      // The request of a former leader may be handled before the one that deposes it.
      return servers[s].commits.settled = max(servers[s].commits.settled, min(commit, reach))
    }
    // A heartbeat that names no entry is usually handled without a look at the log.
    if reach < servers[s].following.reach, reach > .zero || servers[s].following.leaderCommit == .zero {
      servers[s].following.shortRequest = (reach, line.event.witness(.received(message)))
    }
    servers[s].following.reach = max(servers[s].following.reach, reach)
    if commit >= servers[s].following.leaderCommit {
      servers[s].applied.commitRequest = servers[s].inputs.last
    }
    servers[s].following.leaderCommit = max(servers[s].following.leaderCommit, commit)
  }

  /// Adds to `possible` the entries of every open request that the server may accept, in any order.
  private mutating func offerOpenRequests(_ line: Line) {
    let s = line.slot
    var hasGrown = true
    while hasGrown {
      hasGrown = false
      for k in servers[s].open.links.indices where !servers[s].open.links[k].isAboutVotes {
        for i in servers[s].open.links[k].requests.indices
        where !servers[s].open.links[k].requests[i].isOffered {
          let request = servers[s].open.links[k].requests[i]
          if let previous = request.append?.prevLog.value, !mayHold(previous, line) { continue }
          servers[s].possible.offer(request.message)
          servers[s].open.links[k].requests[i].isOffered = true
          hasGrown = true
        }
      }
    }
  }

  func mayHold(_ entry: LogPosition, _ line: Line) -> Bool {
    entry.index == .zero || servers[line.slot].possible.mayHaveGot(entry) || mayPredate(entry.term, line)
      || mayBeBootstrap(entry, line) || quorums.servers[line.slot].mayHaveLedAlone(entry.term)
  }

  /// Whether a cluster may have been founded with an entry: it is of term 1, and no leader of that term can have created it.
  private func mayBeBootstrap(_ entry: LogPosition, _ line: Line) -> Bool {
    guard entry.term == Term(1) else { return false }
    return entry.index <= groups[line.group].lastFoundingIndex
      || !groups[line.group].deliveredVotes.keys.contains { $0.term == Term(1) }
  }

  /// Takes in the end of a log that its server shows before term 1 can have a leader.
  mutating func noteFounding(_ last: LogPosition?, _ line: Line) {
    guard let last, last.term == Term(1) else { return }
    groups[line.group].lastFoundingIndex = max(groups[line.group].lastFoundingIndex, last.index)
  }

  /// Whether the server may have had an entry other than through a snapshot.
  func mayHaveHeld(_ entry: LogPosition, _ line: Line) -> Bool {
    servers[line.slot].possible.mayHaveGotAsEntry(entry) || mayPredate(entry.term, line)
  }

  /// Whether the server may have had entries of a term before its first start.
  private func mayPredate(_ term: Term, _ line: Line) -> Bool {
    guard term <= servers[line.slot].possible.initialTerm else { return false }
    guard let start = servers[line.slot].firstStart, let election = groups[line.group].elections[term] else {
      return true
    }
    return election.input != start.input || election.count < start.count
  }

  /// Lowers `firstNewIndex` to the first entry that was created during the trace.
  mutating func noteNewEntries(of request: AppendEntriesRequest, _ line: Line) {
    for entry in request.entries.entries {
      guard entry.index < servers[line.slot].firstNewIndex else { return }
      if let term = entry.term.value, !mayPredate(term, line) {
        servers[line.slot].firstNewIndex = entry.index
      }
    }
  }

  /// - Parameter requests: those that the response may answer; empty if they are unknown.
  mutating func sendResponse(
    _ message: Message, as original: Message, to requests: [OpenRequest], _ line: Line
  ) {
    let s = line.slot
    let witness = line.event.witness(.sent(original))
    if case .appendEntriesResponse(let response) = message.body, response.success != .known(false) {
      noteMatch(response.matchIndex.value, of: requests, witness, line)
    }
    guard let term = message.term.value else { return }
    if case .appendEntriesResponse(let response) = message.body { noteReply(response, term, requests, line) }
    // After a restart, a response without a request may come from the killed process.
    guard !requests.isEmpty || servers[s].restart == nil else { return }
    switch message.body {
    case .requestVoteResponse(let response) where response.voteGranted == .known(true):
      checkTerm(of: requests, witness, line)
      grantVote(message, term, requests.filter { $0.term == term }, witness, line)
    case .appendEntriesResponse(let response) where response.success == .known(true):
      // etcd answers a deposed leader with an acknowledgement of nothing.
      if response.matchIndex != .known(.zero),
        message.term == requests.first?.message.term || requests.allSatisfy({ $0.append?.hasEntries == true })
      {
        checkTerm(of: requests, witness, line)
      }
      acknowledge(response, term, requests, witness, line)
    case .appendEntriesResponse(let response) where response.success == .known(false):
      reject(response, term, requests, witness, line)
    default: break
    }
    // A rejection may carry a placeholder instead of the server's term.
    if message.body.isConsent { servers[s].possible.limitInitialTerm(to: term) }
    enter(term, witness, line)
  }

  /// Notes how much of its log a follower's reply may report.
  private mutating func noteReply(
    _ response: AppendEntriesResponse, _ term: Term, _ requests: [OpenRequest], _ line: Line
  ) {
    let key = MessageGroup.ServerTerm(server: line.event.server, term: term)
    var replies = groups[line.group].replies[key] ?? .init(input: line.input)
    let reach = requests.lazy.compactMap { $0.append?.reach }.max()
    let stated = [response.matchIndex.value, reach].compactMap { $0 }.min()
    let index = response.success == .known(false) ? .zero : stated ?? .zero
    if index < replies.acknowledged { replies.implied = replies.acknowledged }
    replies.acknowledged = max(replies.acknowledged, index)
    groups[line.group].replies[key] = replies
  }

  mutating func enter(_ term: Term, _ witness: Witness, _ line: Line) {
    let known = servers[line.slot].promises.entered
    // A line that carries the term replaces one that only consents to it.
    guard term > known?.term ?? .zero || term == known?.term && known?.isShown == false else { return }
    servers[line.slot].promises.entered = Promises.Entered(term: term, witness: witness)
  }

  /// A server consents only to a request whose term is not below its own.
  private mutating func checkTerm(of requests: [OpenRequest], _ response: Witness, _ line: Line) {
    guard let request = requests.last, let entered = request.promises.entered else { return }
    tested(.staleRequestIsRejected)
    guard requests.allSatisfy({ $0.term < $0.promises.entered?.term ?? .zero }) else { return }
    let restart = entered.isFromEarlierProcess ? servers[line.slot].restart : nil
    let miss = NearMiss(
      of: .staleRequestIsRejected, expected: .term(entered.term), found: .term(request.term))
    record(
      finding(
        line, response.statement, miss, term: request.term,
        because: [entered.witness, restart, request.witness(at: line.event.server)]), line)
  }

  private mutating func grantVote(
    _ message: Message, _ term: Term, _ requests: [OpenRequest], _ witness: Witness, _ line: Line
  ) {
    let s = line.slot
    guard let candidate = message.destination.value, let request = requests.last else { return }
    if let k = servers[s].campaign(term) {
      let needsOwnVote = servers[s].campaigns[k].needsOwnVote
      if needsOwnVote, let leads = servers[s].campaigns[k].leads {
        let miss = NearMiss(of: .voteIsKept, expected: .server(line.event.server), found: .server(candidate))
        let causes = [servers[s].campaigns[k].request, leads, request.witness(at: line.event.server)]
        record(finding(line, witness.statement, miss, term: term, because: causes), line)
      } else if needsOwnVote, let own = servers[s].campaigns[k].request,
        servers[s].restart.map({ $0.position < own.position }) ?? true
      {
        let miss = NearMiss(of: .voteIsKept, expected: .server(line.event.server), found: .server(candidate))
        deviations.add(miss.harmless(), at: line.event) {
          Refutation(of: line.event, witness.statement, [miss], causes: [own])
        }
      }
      // A response that was filled in early shows another term than that of its vote.
      let vote =
        witness.statement == .sent(message) ? witness : line.event.witness(.voted(candidate: candidate, term))
      servers[s].campaigns[k].otherVote = (candidate, vote, nil)
    }
    let logs = requests.compactMap(\.candidateLog)
    guard let held = servers[s].held, held.term < term, let entryTerm = held.entryTerm,
      logs.count == requests.count, let best = logs.max()
    else { return }
    tested(.voteLogUpToDate)
    let own = LogPosition(term: entryTerm, index: held.index)
    guard !RaftCondition.isUpToDate(best, comparedWith: own) else { return }
    let miss = NearMiss(of: .voteLogUpToDate, expected: .position(own), found: .position(best))
    var finding = finding(
      line, witness.statement, miss, term: term,
      because: [held.witness, held.restart, request.witness(at: line.event.server)])
    finding.condition = storage(of: held, through: held.index, mustBeFirst: false, line)
    if finding.condition == nil, let understatement = blameUnderstatement(of: candidate, in: term, line) {
      finding.refutation.causes.insert(understatement, at: 1)
    }
    record(finding, line)
  }

  /// The condition that proves an acknowledgement from before a restart durable; nil if none is needed.
  func storage(of match: Promises.Match, through index: LogIndex, mustBeFirst: Bool, _ line: Line)
    -> MessageFinding.Condition?
  {
    guard match.restart != nil, !match.isCounted, line.dialect.durability != .atOnce else { return nil }
    return .acknowledgementDelivered(match.term, index, mustBeFirst: mustBeFirst)
  }

  private mutating func acknowledge(
    _ response: AppendEntriesResponse, _ term: Term, _ requests: [OpenRequest], _ witness: Witness,
    _ line: Line
  ) {
    let s = line.slot
    let match = line.dialect.divergences.contains(.acknowledgesLastIndex) ? nil : response.matchIndex.value
    noteAcknowledged(match ?? LogIndex(.max), in: term, line)
    checkPrevious(of: requests, term, witness, line)
    if let match, term == servers[s].following.term, let request = requests.last {
      checkMatch(match, term, request, witness, line)
    }
    // Some followers acknowledge a heartbeat without a look at their log, so only entries make a promise.
    guard requests.allSatisfy({ $0.term == term && $0.append?.hasEntries == true }),
      let request = requests.compactMap(\.append).min(by: { $0.reach ?? .zero < $1.reach ?? .zero }),
      let reach = request.reach, match ?? reach >= reach
    else { return }
    if requests.count == 1 {
      servers[s].applied.accept(requests[0], with: witness)
      noteReplacedEntries(by: requests[0], line)
    }
    let last = request.entries.entries.last
    let promise = Promises.Match(
      term: term, index: reach, entryTerm: last?.index == reach ? last?.term.value : nil,
      witness: line.event.witness(response.matchIndex.isKnown ? witness.statement : .acknowledged(reach)))
    servers[s].hold(promise)
    if let known = servers[s].promises.acknowledged, known.restart == nil,
      (known.term, known.index) >= (term, reach)
    {
      return
    }
    servers[s].promises.acknowledged = promise
  }

  /// A follower cannot have the preceding entry if no message has ever brought it.
  private mutating func checkPrevious(
    of requests: [OpenRequest], _ term: Term, _ response: Witness, _ line: Line
  ) {
    guard let request = requests.last, let previous = request.append?.prevLog.value,
      requests.allSatisfy({ $0.append?.hasEntries == true && $0.term == term })
    else { return }
    tested(.acceptNeedsPrevious)
    guard requests.allSatisfy({ $0.append?.prevLog.value.map { !mayHold($0, line) } ?? false }) else {
      return
    }
    var finding = finding(
      line, response.statement, NearMiss(of: .acceptNeedsPrevious, expected: .position(previous)), term: term,
      because: [request.witness(at: line.event.server)])
    (finding.index, finding.needsConfiguration) = (request.append?.reach ?? previous.index, true)
    record(finding, line)
    for request in requests { servers[line.slot].possible.offer(request.message) }
  }

  private mutating func checkMatch(
    _ match: LogIndex, _ term: Term, _ request: OpenRequest, _ response: Witness, _ line: Line
  ) {
    let s = line.slot
    tested(.acknowledgesOnlyVerified)
    let reach = servers[s].following.reach
    // What is committed agrees with every leader, and may be older than the trace.
    let firstNew = min(
      servers[s].firstNewIndex, groups[line.group].electionLogs[term]?.next ?? LogIndex(.max))
    guard match > reach, match > servers[s].learnedCommit, match >= firstNew else { return }
    let miss = NearMiss(of: .acknowledgesOnlyVerified, expected: .index(reach), found: .index(match))
    record(
      finding(line, response.statement, miss, term: term, because: [request.witness(at: line.event.server)]),
      line)
    servers[s].following.reach = match
  }

  /// A rejection in the request's term says that the log lacks the preceding entry.
  ///
  /// Correct followers also reject a request that begins within their snapshot or that is outdated, and a stopping server
  /// may reject anything. So the request must be none of these, and the loss must have a visible cause or be shown twice.
  private mutating func reject(
    _ response: AppendEntriesResponse, _ term: Term, _ requests: [OpenRequest], _ witness: Witness,
    _ line: Line
  ) {
    let s = line.slot
    guard let request = requests.last, let promise = request.promises.acknowledged, promise.term == term,
      let previous = request.append?.prevLogIndex.value, servers[s].promises.acknowledged != nil
    else { return }
    tested(.acknowledgedEntryIsKept)
    guard requests.allSatisfy({ contradictsPromise($0, response, term, line) }) else { return }
    let short = servers[s].following.term == term ? servers[s].following.shortRequest : nil
    let cause = promise.restart ?? short.flatMap { $0.reach < previous ? $0.witness : nil }
    guard cause != nil || servers[s].following.hasRejected else {
      return servers[s].following.hasRejected = true
    }
    let miss = NearMiss(of: .acknowledgedEntryIsKept, expected: .index(previous))
    var finding = finding(
      line, witness.statement, miss, term: term,
      because: [promise.witness, cause, request.witness(at: line.event.server)])
    finding.index = previous
    finding.condition = storage(of: promise, through: previous, mustBeFirst: true, line)
    record(finding, line)
    if finding.condition == nil { (servers[s].promises.acknowledged, servers[s].held) = (nil, nil) }
  }

  /// Whether the server had acknowledged the entry that precedes this request, and so had to accept it.
  private func contradictsPromise(
    _ open: OpenRequest, _ response: AppendEntriesResponse, _ term: Term, _ line: Line
  ) -> Bool {
    guard open.term == term, let promise = open.promises.acknowledged, promise.term == term,
      let request = open.append, let previous = request.prevLogIndex.value, let reach = request.reach,
      previous > .zero, previous <= promise.index, reach >= promise.index,
      request.prevLogTerm.agrees(with: Observed(previous == promise.index ? promise.entryTerm : nil))
    else { return false }
    // The request's own commit index counts only once the request is accepted.
    let compacted = max(servers[line.slot].learnedCommit(besides: open), ownCommit(line))
    // Some followers reject a request that a later one has overtaken, as its lower commit index shows.
    if let commit = request.leaderCommit.value, commit < servers[line.slot].following.leaderCommit {
      return false
    }
    let asksForEarlier = response.conflictIndex.value.map { $0 > .zero && $0 < previous } ?? false
    return previous > compacted || previous == compacted && previous == promise.index && asksForEarlier
  }

  /// Compares the state on a line with the server's promises.
  mutating func checkState(_ line: Line) {
    let (s, shown) = (line.slot, line.event.observation)
    guard let term = shown.currentTerm.value, line.event.isStart || !line.dialect.isComplete else { return }
    servers[s].inputs.show(term)
    if !line.event.isStart { showsStates = true }
    if servers[s].restart == nil, term == .zero || line.event.isStart && term == Term(1) {
      noteFounding(shown.lastLog.value, line)
    }
    if shown.role == .known(.leader), !line.event.isStart, let k = servers[s].campaign(term) {
      lead(k, line.event.witness(.leads(term)), line)
    }
    defer { servers[s].shown = (shown, line.event.witness(.logEnd(shown.logEnd))) }
    checkShownMembership(term, line)
    checkShownRole(term, line)
    checkShownLog(term, line)
    checkShownSnapshot(term, line)
    checkShownVote(term, line)
    if let commit = shown.commitIndex.value, !line.event.isStart {
      checkShownCommit(commit, term, line)
      checkFollowerCommit(commit, term, line)
    }
    if let held = servers[s].held, held.isAcknowledged, let last = shown.lastHeldIndex {
      tested(.acknowledgedEntryIsKept)
      if last < held.index { reportLoss(of: held, endingAt: last, term, line) }
    }
    guard let restart = servers[s].restart else { return }
    if let entered = promises(line).entered, entered.isFromEarlierProcess, term < entered.term {
      let miss = NearMiss(of: .restartKeepsTerm, expected: .term(entered.term), found: .term(term))
      record(finding(line, .inTerm(term), miss, term: term, because: [entered.witness, restart]), line)
      servers[s].promises.entered = nil
      groups[line.group].deliveredTerms[line.event.server] = nil
    }
    guard case .known(let vote) = shown.votedFor,
      let k = servers[s].campaigns.firstIndex(where: { $0.term == term }),
      let given = servers[s].campaigns[k].otherVote, given.restart != nil, vote != given.candidate
    else { return }
    let miss = NearMiss(of: .restartKeepsVote, expected: .server(given.candidate), found: .server(vote))
    var finding = finding(
      line, .votedForIs(vote, .known(term)), miss, term: term, because: [given.witness, given.restart])
    if line.dialect.durability != .atOnce { finding.condition = .voteDelivered(term, given.candidate) }
    // A handler since the restart may have cleared a vote that was restored.
    finding.refutation.add(trigger: servers[s].inputs.last)
    record(finding, line)
    servers[s].campaigns[k].otherVote = nil
  }

  private mutating func reportLoss(
    of held: Promises.Match, endingAt last: LogIndex, _ term: Term, _ line: Line
  ) {
    let s = line.slot
    let short = servers[s].following.term == held.term ? servers[s].following.shortRequest : nil
    let cause = held.restart ?? short.flatMap { $0.reach < held.index ? $0.witness : nil }
    let miss = NearMiss(of: .acknowledgedEntryIsKept, expected: .index(held.index), found: .index(last))
    var finding = finding(
      line, .logEnd(line.event.observation.logEnd), miss, term: term, because: [held.witness, cause])
    if held.restart == nil { finding.refutation.add(trigger: cause) }
    finding.index = held.index
    finding.condition = storage(of: held, through: last.next, mustBeFirst: true, line)
    record(finding, line)
    (servers[s].held, servers[s].promises.acknowledged) = (nil, nil)
  }
}

extension AppendEntriesRequest {
  fileprivate var hasEntries: Bool { entries.count.value ?? 0 > 0 }

  /// Whether the request shows that its leader has an entry, so that the follower keeps it.
  fileprivate func names(_ held: Promises.Match) -> Bool {
    guard let term = held.entryTerm else { return false }
    return prevLog == .known(LogPosition(term: term, index: held.index))
      || entries.entries.contains { $0.index == held.index && $0.term == .known(term) }
  }
}

extension OpenRequest {
  fileprivate var candidateLog: LogPosition? {
    if case .requestVoteRequest(let request) = message.body { request.lastLog.value } else { nil }
  }
}
