import TraceCore

/// The end of the log in a vote request, against the entries that the candidate has been sent and has acknowledged.
///
/// Raft §5.4.1 and Figure 2 (RequestVote RPC).
extension MessageReplay {
  /// Tests the first request of a campaign.
  mutating func checkCandidateLog(_ claimed: LogPosition, in term: Term, _ request: Witness, _ line: Line) {
    let server = servers[line.slot]
    // The entries that found a cluster, and a snapshot from outside Raft, come without a message.
    let mayBeUnsent = server.hasOwnLogLines || claimed.term <= Term(1) && server.following.term == .zero
    guard mayBeUnsent || mayHold(claimed, line) else {
      let miss = NearMiss(of: .requestShowsOwnLog, found: .position(claimed))
      var finding = finding(line, request.statement, miss, term: term, because: [])
      finding.needsConfiguration = true
      return record(finding, line)
    }
    guard let held = server.held, held.isAcknowledged, held.restart == nil, held.term < term,
      let entryTerm = held.entryTerm, case let own = LogPosition(term: entryTerm, index: held.index),
      claimed < own
    else { return }
    // A request that ends exactly there shows how the entries were lost.
    if server.restart == nil, server.following.term == held.term, let short = server.following.shortRequest,
      short.reach == claimed.index, claimed.index < own.index
    {
      let miss = NearMiss(
        of: .acknowledgedEntryIsKept, expected: .index(own.index), found: .index(claimed.index))
      var finding = finding(line, request.statement, miss, term: term, because: [held.witness])
      finding.refutation.add(trigger: short.witness)
      finding.index = own.index
      return record(finding, line)
    }
    understate(claimed, holding: own, request.statement, because: held.witness, in: term, line)
  }

  /// Records a vote request that shows less than its server has received.
  mutating func understate(
    _ claimed: LogPosition, holding own: LogPosition, _ request: Statement, because cause: Witness,
    in term: Term, _ line: Line
  ) {
    var miss = NearMiss(of: .requestShowsOwnLog, expected: .position(own), found: .position(claimed))
    // The parameter that accepts it in a complete trace would end the replay of messages.
    miss.dialectParameter = nil
    let refutation = Refutation(of: line.event, request, [miss], causes: [cause])
    deviations.add(miss.harmless(), at: line.event) { refutation }
    groups[line.group].understated[line.event.server] = MessageFinding(refutation: refutation, term: term)
  }

  /// Blames a candidate's understated log together with a vote that only it makes wrong.
  ///
  /// - Returns: the candidate's request, if it is blamed.
  mutating func blameUnderstatement(of candidate: ServerID, in term: Term, _ line: Line) -> Witness? {
    guard let finding = groups[line.group].understated[candidate], finding.term == term else { return nil }
    if !hasFinding(at: finding.refutation.position) { record(finding, line) }
    return finding.refutation.witness
  }

  /// Removes the end of the log from a vote request that understates it, so that no other check takes it for the candidate's.
  func hideUnderstatedLog(in message: inout Message, _ line: Line) -> Bool {
    guard case .requestVoteRequest(var request) = message.body, line.group < groups.count,
      let finding = groups[line.group].understated[message.source], message.term == .known(finding.term)
    else { return false }
    (request.lastLogIndex, request.lastLogTerm) = (.unknown, .unknown)
    message.body = .requestVoteRequest(request)
    return true
  }
}
