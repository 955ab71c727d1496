import TraceCore

extension PropertyKind {
  public static let voteUpToDate = PropertyKind(
    invariant: "VoteUpToDate", checkedBy: VoteUpToDateProperty.self, repeating: .voteLogUpToDate,
    why: """
      A committed entry is on a majority, and a candidate needs a majority, so some voter of every leader has the entry. \
      That voter rejects a candidate with an older last term, or with the same last term and a shorter log. Every later \
      leader therefore has the entry.
      """,
    needs: ["both logs' last entries at a granted vote"])
}

/// A vote goes only to a candidate whose log is at least as up-to-date as the voter's.
///
/// Raft §5.4.1 and Figure 2 (RequestVote RPC, rule 2).
///
/// The end of the voter's log must be shown at the decision, because it may change at any other line. The reply may be sent late,
/// so the log shown with it counts only in a complete trace with no change in between. In such a trace, earlier lines may also
/// give the term of the last entry. If voters compare their last committable entries, the commit index serves as a lower bound.
struct VoteUpToDateProperty: FactProperty {
  static let readsCarriedState = true

  /// A request and the end of its receiver's log, for sources that show the request and the answer on two lines.
  private struct Request {
    var log: CandidateLog
    var voterLog: LogEnd
    /// The line that shows them.
    var position: SourcePosition
  }

  /// The request that a server received last, until its log changes.
  private var lastRequest = SlotArray<Request?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    switch event.kind {
    case .start: lastRequest[context.slot] = nil
    case .messageReceived(let message):
      switch message.body {
      case .requestVoteRequest:
        lastRequest[context.slot] = event.candidateLog.map {
          Request(log: $0, voterLog: voterLog(at: event, context), position: event.position)
        }
      case .appendEntriesRequest, .installSnapshotRequest: lastRequest[context.slot] = nil
      default: break
      }
    case .entriesAppended, .logTruncated, .snapshotInstalled: lastRequest[context.slot] = nil
    case .messageSent(let message):
      if case .requestVoteResponse(let response) = message.body, response.voteGranted == .known(true),
        let request = lastRequest[context.slot], .known(request.log.candidate) == message.destination,
        .known(request.log.term) == message.term
      {
        evaluate(request, event, context, &findings)
      }
    case .voteDecided(let vote):
      guard vote.isGranted, let log = event.candidateLog, log.candidate != event.server else { return }
      let request = Request(log: log, voterLog: voterLog(at: event, context), position: event.position)
      evaluate(request, event, context, &findings)
    default: break
    }
  }

  private func voterLog(at event: TraceEvent, _ context: EventContext) -> LogEnd {
    guard context.dialect.divergences.contains(.comparesCommittableLogs) else {
      return event.observation.logEnd
    }
    let commit = event.observation.commitIndex
    return LogEnd(
      index: commit, term: Observed(commit.value.flatMap { context.state.log.term(at: $0) }))
  }

  private func evaluate(
    _ asked: Request, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    let request = asked.log
    var voterLog = asked.voterLog
    if context.dialect.isComplete, !context.dialect.divergences.contains(.comparesCommittableLogs) {
      voterLog.index = voterLog.index.or(event.observation.lastLogIndex)
      voterLog.term = voterLog.term.or(event.observation.lastLogTerm)
    }
    if context.dialect.isComplete, !voterLog.term.isKnown, let last = voterLog.index.value {
      voterLog.term = Observed(context.state.log.term(at: last))
    }
    var origin: Witness?
    let comparesEnds = !context.dialect.divergences.contains(.comparesCommittableLogs)
    if case .voteDecided = event.kind, !voterLog.index.isKnown, comparesEnds, context.state.knowsLog,
      let last = context.state.log.last, last.isExact
    {
      voterLog = LogEnd(index: .known(last.entry.index), term: last.entry.term)
      origin = last.proof.first
    }
    // An entry of the vote's term, or a later current term, shows that an earlier vote is only being repeated.
    if let term = voterLog.term.value, term >= request.term { return }
    if case .messageSent = event.kind, let term = event.observation.currentTerm.value, term != request.term {
      return
    }
    guard request.end.isComparable(to: voterLog) else { return }
    findings.tested()
    guard request.end.isCertainlyBehind(voterLog) else { return }
    findings.violate(
      .voteForStaleLog(
        voter: event.server, candidate: request.candidate, candidateLog: request.end, voterLog: voterLog),
      at: event,
      witnesses: [
        Witness(
          position: asked.position, server: event.server,
          statement: .candidateLog(candidate: request.candidate, request.term, request.end)),
        origin
          ?? Witness(
            position: asked.voterLog == voterLog ? asked.position : event.position, server: event.server,
            statement: .logEnd(voterLog)),
        event.witness(.voted(candidate: request.candidate, request.term)),
      ])
  }
}
