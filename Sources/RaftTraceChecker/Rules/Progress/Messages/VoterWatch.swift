/// Finds votes that a server refuses although Figure 2 grants them.
///
/// Raft §5.2, §5.4.1. A request of the server's own may be logged after the refusal that it explains.
///
/// A server may refuse while it has a leader, if it keeps its term.
struct VoterWatch {
  private struct Refusal {
    var request: HandlerWatch.Request
    var term: Term
    var logs: (candidate: LogPosition, own: LogPosition)
    var line: SeenLine
  }

  private static let recentMaximum = 8

  /// The latest term in which the server may have voted, or knows the leader.
  private var boundTerm = Term.zero
  /// The latest refusals, one for each term.
  private var recent: [Refusal] = []
  private var olderCount = 0

  /// Records that the server may have voted in a term.
  mutating func bind(to term: Term) {
    boundTerm = max(boundTerm, term)
    recent.removeAll { $0.term == term }
  }

  mutating func noteLeader(in term: Term) { boundTerm = max(boundTerm, term) }

  mutating func refuse(_ request: HandlerWatch.Request, ownLog: LogPosition, _ line: SeenLine) {
    guard case .requestVoteRequest(let body) = request.message.body, let log = body.lastLog.value,
      log >= ownLog,
      let term = request.message.term.value, term > boundTerm, term != recent.last?.term
    else { return }
    recent.append(Refusal(request: request, term: term, logs: (log, ownLog), line: line))
    guard recent.count > Self.recentMaximum else { return }
    recent.removeFirst()
    olderCount += 1
  }

  func stall(of server: ServerID) -> Finding? {
    guard let last = recent.last else { return nil }
    let stall = Stall(
      .voteRefused(candidateLog: last.logs.candidate, ownLog: last.logs.own), of: server,
      peer: last.request.message.source, in: last.term, count: olderCount + recent.count)
    return Finding(stall, citing: [last.request.line, last.line])
  }
}
