import SafetyRules

/// A vote goes only to a candidate whose log is at least as up-to-date as the voter's.
///
/// Raft §5.4.1 and Figure 2 (RequestVote RPC, receiver implementation 2).
///
/// `UpToDateVote` states the rule, and the replay asks it about the request that a vote answers.
///
/// The voter's log is known from the line of the decision, from its earlier steps, or from what it has acknowledged. A reply may be
/// sent late, so the log on its line counts only in a complete trace.
struct ElectionRestriction: StepReader {
  let step: ReplayedStep

  private var comparesEnds: Bool { !has(.comparesCommittableLogs) }

  /// - Parameter own: the voter's last entry, or any other that it holds.
  func missOfLog(_ candidate: LogPosition?, _ own: LogPosition?) -> Values? {
    guard let candidate, let own, comparesEnds,
      UpToDateVote.judge(candidate: candidate, voter: own) == .contradicted
    else { return nil }
    return Values.breaks(.voteLogUpToDate, expected: .position(own), found: .position(candidate))
  }

  func compareLogsAtVote() {
    switch event.kind {
    case .messageReceived(let message) where message.body.type == .requestVoteRequest:
      let isMisleading = MisleadingFields(step: step).withoutMisleadingFields(event.kind) != nil
      process.comparedLogs = isMisleading ? nil : logsOnLine
    case .messageReceived where event.message?.body.isReplication == true, .entriesAppended, .logTruncated,
      .snapshotInstalled:
      if process.comparedLogs != nil { process.comparedLogs = nil }
    case .messageSent(let reply) where reply.body.type == .requestVoteResponse:
      guard reply.body.isPositive == true, let logs = process.comparedLogs else { return }
      let isAnswer =
        reply.destination == .known(logs.candidate.candidate) && reply.term == .known(logs.candidate.term)
      // In a later term, an earlier vote is only being repeated.
      if isAnswer, state.currentTerm.agrees(with: reply.term) { check(logs) }
    case .voteDecided(let vote) where vote.isGranted && vote.candidate != event.server:
      guard var logs = logsOnLine else { return }
      let isCarried = !logs.voter.index.isKnown && comparesEnds && carried.knowsLog
      guard isCarried, let last = carried.log.last, last.isExact else { return check(logs) }
      logs.voter = LogEnd(index: .known(last.entry.index), term: last.entry.term)
      check(logs, origin: last.proof.first, restsOnWriting: !isComplete)
    default: break
    }
  }

  /// If voters compare their last committable entries, the commit index serves as a lower bound.
  private var logsOnLine: ComparedLogs? {
    guard let candidate = event.candidateLog else { return nil }
    let own = comparesEnds ? state.logEnd : LogEnd(index: state.commitIndex, term: .unknown)
    return ComparedLogs(
      candidate: candidate, voter: comparesEnds ? own : withTerm(own), position: event.position)
  }

  private func withTerm(_ end: LogEnd) -> LogEnd {
    guard followsEachStep, !end.term.isKnown, let index = end.index.value else { return end }
    return LogEnd(
      index: end.index,
      term: event.statedEntry(at: index)?.entry.term ?? Observed(carried.log.term(at: index)))
  }

  private func check(_ logs: ComparedLogs, origin: Witness? = nil, restsOnWriting: Bool = false) {
    let request = logs.candidate
    var own = logs.voter
    if followsEachStep, comparesEnds {
      own = withTerm(LogEnd(index: own.index.or(state.lastLogIndex), term: own.term.or(state.lastLogTerm)))
    }
    let repeatsVote = own.term.value.map { $0 >= request.term } ?? false
    guard !repeatsVote, request.end.isComparable(to: own) else { return }
    recorder.credit(.voteLogUpToDate, restsOnWriting: restsOnWriting)
    guard UpToDateVote.judge(candidate: request.end.comparable, voter: own.comparable) == .contradicted else {
      return
    }

    let asked = Cited(request, at: logs.position, of: event.server)
    recorder.violate(
      .votesForStaleLog(candidate: request.candidate, request.end, own: own), in: request.term,
      by: asked.witness(.candidateLog(candidate: request.candidate, request.term, request.end)),
      origin ?? (own == logs.voter ? asked.witness(.logEnd(own)) : event.witness(.logEnd(own))),
      event.witness(.voted(candidate: request.candidate, request.term)),
      assuming: restsOnWriting ? .everyChange : [])
  }

  func checkHeldEntry(
    against end: LogPosition, of candidate: ServerID, in term: Term, _ request: Witness
  ) {
    guard let held = lasting.promises.held, held.term < term, held.entryTerm != nil else { return }
    recorder.tested(.voteLogUpToDate)
    guard let miss = missOfLog(end, held.position) else { return }
    let condition = KnownPromises(step: step).storage(of: held, through: held.index)
    let understatement = condition == nil ? blameUnderstatement(of: candidate, in: term) : nil
    // Messages show an entry that the voter has, but not where its log ends.
    let fault = Values.votesForStaleLog(
      candidate: candidate, LogEnd(end), own: LogEnd(index: .unknown, term: .unknown))
    let found = recorder.finding(
      sentStatement, miss, because: [held.witness, understatement, held.restart, request])
    recorder.record(found.provided(condition).violating(fault, in: term))
  }

  /// Blames a candidate's understated log together with a vote that only it makes wrong, and returns its request.
  private func blameUnderstatement(of candidate: ServerID, in term: Term) -> Witness? {
    guard let claim = shared.understated[candidate], claim.term == term else { return nil }
    let request = claim.request
    if !recorder.findings.hasFinding(at: request.position) {
      recorder.record(PendingRefutation(refutation: request))
    }
    return request.step
  }
}

extension LogEnd {
  /// The end for a comparison that the terms decide if an index is unknown.
  fileprivate var comparable: LogPosition? {
    term.value.map { LogPosition(term: $0, index: index.value ?? .zero) }
  }
}
