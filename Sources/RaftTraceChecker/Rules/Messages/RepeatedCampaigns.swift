/// Finds a leader that has asked for the votes of its term with a better log, before a restart took that log and the term.
///
/// Raft §5.4.1. A vote names only its term, so the new process can count one that was granted for the lost log. A server may
/// send its requests before its write, and may have a quorum without such a vote, so the first request is a violation only once
/// the leader lacks a committed entry.
struct RepeatedCampaigns {
  private struct Request {
    let term: Term
    let log: LogPosition
    let line: Finding
    /// The end or start of a process since then.
    var restart: Witness?
    /// The first request with the complete evidence, once a later process has asked with a less up-to-date log.
    var overstatement: Finding?
  }

  private static let termMaximum = 16

  /// By slot, the request with the best log in each recent term.
  private var requests: [Int: [Request]] = [:]
  private var openCount = 0
  private(set) var riskySteps: [RiskyStep] = []

  /// - Returns: the first request, if the event shows that the second campaign has won.
  @inline(__always)
  mutating func consider(_ event: TraceEvent, slot: Int) -> Finding? {
    if event.isStart || event.name == .crash || event.name == .stop { noteRestart(event, slot) }
    if event.name == .messageSent, event.messageType == .requestVoteRequest { noteRequest(event, slot) }
    return openCount > 0 ? noteLeadership(event, slot) : nil
  }

  private mutating func noteRestart(_ event: TraceEvent, _ slot: Int) {
    guard var earlier = requests[slot] else { return }
    let line = event.isStart ? event.startWitness : event.witness(.stopped)
    for i in earlier.indices { earlier[i].restart = line }
    requests[slot] = earlier
  }

  private mutating func noteRequest(_ event: TraceEvent, _ slot: Int) {
    guard let message = event.message, message.source == event.server, let term = message.term.value,
      let log = message.body.candidateLog
    else { return }
    var own = requests[slot] ?? []
    defer { keep(own, in: slot) }
    if let i = own.firstIndex(where: { $0.term == term }) {
      guard let restart = own[i].restart else { return }
      guard log >= own[i].log else {
        var line = own[i].line
        line.values = .breaks(.requestShowsOwnLog, expected: .position(log), found: line.found)
        line.causes = [restart, event.witness(.sent(message))]
        own[i].overstatement = line
        return
      }
      own.remove(at: i)
    }
    let line = Finding(
      of: event, .sent(message), .breaks(.requestShowsOwnLog, found: .position(log)), causes: [])
    own.append(Request(term: term, log: log, line: line.weighed(as: .inDoubt)))
  }

  private mutating func keep(_ own: [Request], in slot: Int) {
    openCount -= requests[slot]?.count { $0.overstatement != nil } ?? 0
    requests[slot] = own.suffix(Self.termMaximum)
    openCount += requests[slot]?.count { $0.overstatement != nil } ?? 0
  }

  private mutating func noteLeadership(_ event: TraceEvent, _ slot: Int) -> Finding? {
    var led: Term?
    event.forEachLeadership { if $0.leader == event.server { led = $0.term } }
    guard let led, let own = requests[slot], let step = own.first(where: { $0.term == led })?.overstatement
    else { return nil }
    keep(own.filter { $0.term != led }, in: slot)
    riskySteps.append(RiskyStep(step: step, risk: .election(led)))
    return step
  }
}
