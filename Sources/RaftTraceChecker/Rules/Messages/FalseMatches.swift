/// A follower acknowledges no entry that it lacks, in a trace that may omit messages.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC).
///
/// A missing request could explain any matchIndex, so the proof needs a log: the follower's has no entry of the leader's
/// term there, or the leader's ends earlier. Some safe followers report the end of their log to a leader that ignores it, so
/// the acknowledgement is reported only with a commit that needs it.
struct FalseMatches: StepReader {
  let step: ReplayedStep

  func followMatches() {
    // If no message is missing, the requests alone decide.
    let isDecidedByRequests = lasting.recording.hasEveryMessage || showsEveryCause
    guard !isDecidedByRequests, keepsPromises, !has(.acknowledgesLastIndex) else { return }
    if let message = event.message, let term = message.term.value { followMatches(in: message, of: term) }
    guard !shared.claimedMatches.isEmpty else { return }
    noteCopy()
    if let term = process.openMatches.termOfClaim { confirmClaims(of: term) }
    if let term = process.openMatches.termOfExcess { confirmExcesses(of: term) }
    noteCommitOnMatches()
  }

  func followMatches(in message: Message, of term: Term) {
    let isAcknowledgement = message.body.isConsent && message.body.type != .requestVoteResponse
    if event.isReceipt {
      if isAcknowledgement, message.source != event.server { noteReceivedMatch(message, in: term) }
      return
    }
    guard event.name == .messageSent, message.source == event.server else { return }
    if isAcknowledgement { noteSentMatch(message, in: term) }
    if message.body.isReplication { noteRequest(message, in: term) }
  }

  private func noteCopy() {
    var last = LogEntry(index: state.lastLogIndex.value ?? .zero, term: state.lastLogTerm)
    if case .entriesAppended(let batch) = event.kind, let entry = batch.entries.last { last = entry }
    guard let term = last.term.value, let stored = shared.claimedMatches[term]?[event.server].stored,
      last.index > stored
    else { return }
    shared.claimedMatches[term]?[event.server].stored = last.index
  }

  private func noteSentMatch(_ response: Message, in term: Term) {
    let verified = max(shared.claimedMatches[term]?[event.server].verified ?? .zero, requestedIndex(in: term))
    let match = response.body.type == .appendEntriesResponse ? response.body.reachedIndex : nil
    // In a later term, another leader may have replaced the entries since they were acknowledged.
    let isInTerm = max(lasting.following.term, state.currentTerm.value ?? carried.after.term ?? term) <= term
    guard let match, match > verified, isInTerm else {
      return shared.claimedMatches[term, default: ClaimedMatches()][event.server].verified = max(
        verified, match ?? .zero)
    }
    let end = endAtResponse
    let holdsEntry = end.map { $0.end.index.value ?? .zero >= match && $0.end.term == .known(term) } ?? false
    shared.claimedMatches[term, default: ClaimedMatches()][event.server].verified =
      holdsEntry ? match : verified
    let isNew = match > shared.claimedMatches[term]?[event.server].claimed ?? .zero
    guard !holdsEntry, isNew else { return }

    let lackingEnd = end.flatMap { $0.end.lacksEntry(at: match, of: term) ? $0.line : nil }
    let request = answered.count == 1 ? answered.first : nil
    let isPaired = event.rpc != nil && request != nil
    let claim = ClaimedMatches.Claim(
      index: match, verified: verified, request: request?.line.receipt,
      response: event.witness(sentStatement),
      logEnd: lackingEnd, isConfirmed: lackingEnd != nil && isPaired)
    shared.claimedMatches[term]?.add(claim, of: event.server)
    if lackingEnd != nil, !claim.isConfirmed { process.openMatches.termOfClaim = term }
  }

  /// The highest index in the requests that the server may have accepted and not acknowledged before.
  private func requestedIndex(in term: Term) -> LogIndex {
    guard !answered.isEmpty else { return lasting.following.term == term ? lasting.following.reach : .zero }
    func highest(in requests: [OpenRequest]) -> LogIndex {
      requests.reduce(.zero) { highest, request in
        guard request.message.body.isReplication, request.term == term else { return highest }
        return max(highest, request.message.body.reachedIndex ?? LogIndex(.max))
      }
    }
    return max(highest(in: answered), highest(in: process.openRequests.open))
  }

  /// The end of the log on the line of a response, or else by the earlier lines if the trace is read as written.
  private var endAtResponse: (end: LogEnd, line: Witness)? {
    if state.lastHeldIndex != nil { return (state.heldEnd, event.logEndWitness) }
    guard carried.isWhole, let last = carried.log.last, let line = last.proof.last ?? process.lastLines.start
    else { return nil }
    return (LogEnd(index: .known(last.entry.index), term: last.entry.term), line)
  }

  /// Within the term, a follower keeps each entry that it has from its leader.
  private func confirmClaims(of term: Term) {
    guard let shown = state.currentTerm.value else { return }
    guard shown == term else { return process.openMatches.termOfClaim = nil }
    guard state.lastHeldIndex != nil, let link = shared.claimedMatches[term]?[event.server] else { return }
    process.openMatches.termOfClaim = nil
    guard state.heldEnd.lacksEntry(at: link.lacked, of: term) else { return }
    noteFalseMatch(link.lacked, in: term)
    var claims = link.claims
    for i in claims.indices where claims[i].logEnd != nil {
      if state.heldEnd.lacksEntry(at: claims[i].index, of: term) { claims[i].isConfirmed = true }
    }
    shared.claimedMatches[term]?[event.server].claims = claims
  }

  private func noteFalseMatch(_ index: LogIndex, in term: Term) {
    let highest = max(shared.claimedMatches[term]?.highestFalseMatch ?? .zero, index)
    shared.claimedMatches[term]?.highestFalseMatch = highest
  }

  private func noteRequest(_ request: Message, in term: Term) {
    guard let peer = request.destination.value else { return }
    let reach = request.body.reachedIndex ?? LogIndex(.max)
    if let rpc = event.rpc {
      process.openMatches.sentRequests.note(.init(peer: peer, rpc: rpc), in: term, reach: reach)
    }
    let own = request.body.append?.entries.entries.first { $0.term == .known(term) }
    func update(_ matches: inout ClaimedMatches) {
      matches[peer].sent = max(matches[peer].sent ?? .zero, reach)
      if let own { matches.firstOwnIndex = min(matches.firstOwnIndex, own.index) }
    }
    update(&shared.claimedMatches[term, default: ClaimedMatches()])
  }

  private func noteReceivedMatch(_ response: Message, in term: Term) {
    let reach = event.rpc.flatMap {
      process.openMatches.sentRequests.reach(of: .init(peer: response.source, rpc: $0), in: term)
    }
    func update(_ link: inout ClaimedMatches.Link) -> LogIndex? {
      let sent = link.sent ?? LogIndex(.max)
      let match = response.body.reachedIndex ?? sent
      let isExcess = match > max(sent, link.received)
      link.received = max(link.received, match)
      link.answered = max(link.answered, min(match, reach ?? sent))
      return isExcess ? match : nil
    }
    guard let excess = update(&shared.claimedMatches[term, default: ClaimedMatches()][response.source]) else {
      return
    }
    shared.claimedMatches[term]?.add(
      ClaimedMatches.Excess(index: excess, receipt: event.position), of: response.source)
    process.openMatches.termOfExcess = term
  }

  /// A leader's log only grows, so it lacked at the receipt what it lacks at a later line.
  private func confirmExcesses(of term: Term) {
    guard let (last, line) = leadersEnd(in: term), var links = shared.claimedMatches[term]?.links else {
      return
    }
    for i in links.indices {
      // No later line can confirm an excess that the log has reached.
      links[i].excesses.removeAll { $0.logEnd == nil && $0.index <= last }
      for k in links[i].excesses.indices where links[i].excesses[k].logEnd == nil {
        links[i].excesses[k].logEnd = line
        noteFalseMatch(links[i].excesses[k].index, in: term)
      }
    }
    shared.claimedMatches[term]?.links = links
    process.openMatches.termOfExcess = nil
  }

  /// The last index that the line shows a term's leader to have, before any entry that it appends.
  private func leadersEnd(in term: Term) -> (last: LogIndex, line: Witness)? {
    if case .entriesAppended(let batch) = event.kind, let first = batch.entries.first,
      first.term == .known(term)
    {
      return (first.index.previous, event.witness(.appended(first)))
    }
    guard state.currentTerm == .known(term), !event.isStart, let last = state.lastHeldIndex else {
      return nil
    }
    return (last, event.logEndWitness)
  }

  /// Where lines are known to be missing, they may hold the acknowledgements that a commit counted.
  private func noteCommitOnMatches() {
    guard dialect.coverage != .partial, let (index, term) = leadersCommit,
      index > shared.claimedMatches[term]?.latestCommit?.index ?? .zero, isOwnEntry(index, in: term)
    else { return }
    let line = event.shownCommit == index ? event.witness(ofCommit: index) : event.witness(sentStatement)
    var commit = ClaimedMatches.Commit(index: index, line: line, slot: slot)
    shared.claimedMatches[term]?.latestCommit = commit
    guard let links = shared.claimedMatches[term]?.links,
      links.contains(where: { $0.answered < index && index <= $0.received })
    else { return }
    commit.links = links.map(\.withoutLists)
    shared.claimedMatches[term]?.add(early: commit)
  }

  /// The commit index that the line shows of a leader, in its state or in a request.
  private var leadersCommit: (index: LogIndex, term: Term)? {
    if let index = event.shownCommit, let term = carried.ledTerm(at: event) { return (index, term) }
    guard case .messageSent(let message) = event.kind, message.source == event.server,
      let index = message.body.append?.leaderCommit.value, let term = message.term.value
    else { return nil }
    return (index, term)
  }

  private func isOwnEntry(_ index: LogIndex, in term: Term) -> Bool {
    if index >= shared.claimedMatches[term]?.firstOwnIndex ?? LogIndex(.max) { return true }
    if let entry = event.committedEntry, entry.index == index, let own = entry.term.value {
      return own == term
    }
    return (event.statedEntry(at: index)?.entry.term.value ?? carried.log.term(at: index)) == term
  }
}

extension Observation {
  /// The end of the log, or of a snapshot that reaches further.
  fileprivate var heldEnd: LogEnd {
    LogEnd(index: Observed(lastHeldIndex), term: lastHeldIndex == lastLogIndex.value ? lastLogTerm : .unknown)
  }
}

extension LogEnd {
  /// Whether a log with this end cannot have an entry of a term at an index; some show term 0 for a compacted entry.
  fileprivate func lacksEntry(at entry: LogIndex, of entryTerm: Term) -> Bool {
    let endsBefore = index.value.map { $0 < entry } ?? false
    let endsInEarlierTerm = term.value.map { $0 > .zero && $0 < entryTerm } ?? false
    return endsBefore || endsInEarlierTerm
  }
}
