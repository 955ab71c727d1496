import TraceCore

/// The last index and last term of a candidate's log, each with the line that shows it.
struct CampaignLog {
  var index: (last: LogIndex, witness: Witness)?
  var term: (last: Term, witness: Witness)?

  var end: LogEnd { LogEnd(index: Observed(index?.last), term: Observed(term?.last)) }

  /// Merges the end of the log that a line shows.
  ///
  /// Of different values the greater one is kept: a campaign that a crash undid may have been repeated in the same term,
  /// and the log with which the candidate won is then the better one.
  mutating func take(_ log: CandidateLog, by event: TraceEvent) {
    let witness = event.witness(.candidateLog(candidate: log.candidate, log.term, log.end))
    var shown = CampaignLog()
    if let last = log.end.index.value { shown.index = (last, witness) }
    if let last = log.end.term.value { shown.term = (last, witness) }
    take(shown)
  }

  mutating func take(_ other: CampaignLog) {
    if let shown = other.index, index.map({ $0.last < shown.last }) ?? true { index = shown }
    if let shown = other.term, term.map({ $0.last < shown.last }) ?? true { term = shown }
  }
}

/// A leader with the end of its log at its election, and the line that shows the election.
struct RecordedLeader {
  var candidacy: Candidacy
  var log: CampaignLog
  var election: Witness
}

/// Matches the end of each candidate's log with the evidence that it won, in either order.
///
/// A crash can undo a campaign. If the server restarts in a lower or unknown term, it may have campaigned again with another log,
/// so its own earlier lines are discarded unless that incarnation won. A request that another server received always counts,
/// because a candidate persists its term before it sends requests.
struct ElectionLedger {
  private struct Record {
    /// The candidate's log as the lines of other servers show it.
    var heard = CampaignLog()
    /// The candidate's own lines by slot, because its lines in different files have no order.
    var own: [Int: CampaignLog] = [:]
    var election: Witness?
    var directness = Leadership.Directness.believed
  }

  private var records: [Candidacy: Record] = [:]
  /// The leadership that was recorded last in each group, which most lines only repeat.
  private var latest = SlotArray<Leadership?>(nil)
  /// The terms in which a server's current incarnation campaigned without a known win.
  private var openTerms = SlotArray<[Term]>([])
  /// The log that was recorded last for each server as a leader, which most of its lines only repeat.
  private var leadersLogs = SlotArray<(server: ServerID, term: Term, end: LogEnd)?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    if event.isStart { undoCampaigns(event, context) }
    if let log = event.candidateLog { note(log, event, context) }
    noteLeadersLog(event, context)
    event.forEachLeadership { leadership in
      if leadership.leader == event.server, !openTerms[context.slot].isEmpty {
        openTerms[context.slot].removeAll { $0 == leadership.term }
      }
      if leadership.repeats(latest[context.group]) { return }
      latest[context.group] = leadership
      note(leadership, event, context)
    }
  }

  /// The leaders of which a line shows where their log ended, by group, term and server.
  var leaders: [RecordedLeader] {
    let order = records.keys.sorted { ($0.group, $0.term, $0.server) < ($1.group, $1.term, $1.server) }
    return order.compactMap { candidacy in
      guard let record = records[candidacy], let election = record.election else { return nil }
      var log = CampaignLog()
      for slot in record.own.keys.sorted() { record.own[slot].map { log.take($0) } }
      log.take(record.heard)
      guard log.index != nil || log.term != nil else { return nil }
      return RecordedLeader(candidacy: candidacy, log: log, election: election)
    }
  }

  private mutating func undoCampaigns(_ event: TraceEvent, _ context: EventContext) {
    let recovered = event.observation.currentTerm.value ?? .zero
    for term in openTerms[context.slot] where term > recovered {
      records[Candidacy(group: context.group, server: event.server, term: term)]?.own[context.slot] = nil
    }
    openTerms[context.slot] = []
    leadersLogs[context.slot] = nil
  }

  private mutating func note(_ log: CandidateLog, _ event: TraceEvent, _ context: EventContext) {
    guard log.end.index.isKnown || log.end.term.isKnown else { return }
    let candidacy = Candidacy(group: context.group, server: log.candidate, term: log.term)
    guard event.server == log.candidate else {
      // Another server of that name may have asked.
      if context.dialect.reusesIdentities { return }
      records[candidacy, default: Record()].heard.take(log, by: event)
      return
    }
    // A dropped or duplicated request may come from an earlier incarnation.
    switch event.kind {
    case .messageDropped, .messageDuplicated: return
    default: break
    }
    records[candidacy, default: Record()].own[context.slot, default: CampaignLog()].take(log, by: event)
    if !openTerms[context.slot].contains(log.term) { openTerms[context.slot].append(log.term) }
  }

  /// A leader whose last entry is of an earlier term still has the log that it was elected with.
  private mutating func noteLeadersLog(_ event: TraceEvent, _ context: EventContext) {
    let end = event.observation.logEnd
    let led = event.shownRole == .leader ? event.termAfter : nil
    guard let term = led ?? (event.isElection ? event.candidateTerm : nil),
      let last = end.term.value, last < term
    else { return }
    if let known = leadersLogs[context.slot], known.server == event.server, known.term == term,
      known.end == end
    {
      return
    }
    leadersLogs[context.slot] = (event.server, term, end)
    let witness = event.witness(.logEnd(end))
    var log = CampaignLog(term: (last, witness))
    if let index = end.index.value { log.index = (index, witness) }
    let candidacy = Candidacy(group: context.group, server: event.server, term: term)
    records[candidacy, default: Record()].own[context.slot, default: CampaignLog()].take(log)
  }

  private mutating func note(_ leadership: Leadership, _ event: TraceEvent, _ context: EventContext) {
    let candidacy = Candidacy(group: context.group, server: leadership.leader, term: leadership.term)
    let known = records[candidacy]
    guard known?.election == nil || leadership.directness > known?.directness ?? .believed else { return }
    records[candidacy, default: Record()].election = event.witness(leadership.statement(on: event))
    records[candidacy]?.directness = leadership.directness
  }
}

extension Leadership {
  /// Whether an earlier line showed the same leadership at least as directly.
  func repeats(_ known: Leadership?) -> Bool {
    guard let known else { return false }
    return known.leader == leader && known.term == term && known.directness >= directness
  }

  /// The statement that the line makes about this leadership.
  func statement(on event: TraceEvent) -> Statement {
    guard leader == event.server else { return .followsLeader(leader, term) }
    return directness == .won ? .becameLeader(term) : .leads(term)
  }
}
