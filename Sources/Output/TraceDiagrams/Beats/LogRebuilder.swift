import RaftTraceChecker
import TraceFormat

/// Rebuilds the logs of servers that show no appends, from the requests that they send and accept (Raft §5.3).
struct LogRebuilder {
  /// Each has the sender's log when it arrived.
  private typealias Request = PendingRequests<ShownLog>.Request

  private static let unconfirmedMaximum = 8

  private var pending: [ServerID: PendingRequests<ShownLog>] = [:]
  private var ledTerms: [ServerID: Term] = [:]
  /// The servers whose own lines show their appends.
  private var appending: Set<ServerID> = []
  /// The end that each server's latest state has shown.
  private var statedEnds: [ServerID: LogPosition] = [:]
  /// The accepted requests that would replace entries, until their server's next state shows whether they did.
  private var unconfirmed: [ServerID: [Request]] = [:]
  /// Whether a server that accepts entries can be assumed to have stored them.
  var trustsServers = true
  /// Whether a message has added to a log.
  private(set) var hasRebuilt = false

  /// The log after an event.
  ///
  /// - Parameter logOf: the present log of another server.
  mutating func log(after selected: SelectedEvent, logOf: (ServerID) -> ShownLog?) -> ShownLog {
    let (event, server) = (selected.event, selected.event.server)
    if case .entriesAppended = event.kind { appending.insert(server) }
    guard !appending.contains(server) else { return selected.logAfter }
    if let term = selected.after.ledTerm { ledTerms[server] = term }
    var log = selected.logBefore
    switch event.kind {
    case .start: pending[server] = nil
    case .messageReceived(let message) where message.body.comesFromLeader:
      pending[server, default: PendingRequests()].add(
        message, rpc: event.rpc, logOf(message.source) ?? ShownLog())
    case .messageSent(let reply) where reply.body.isResponse:
      guard let request = pending[server]?.answer(with: reply, rpc: event.rpc), reply.body.isPositive == true,
        Observed(reply.body.reachedIndex).agrees(with: request.message.lastEntry.map(\.index))
      else { break }
      if !trustsServers, statedEnds[server] != nil, request.message.conflicts(with: log) {
        unconfirmed[server] = unconfirmed[server, default: []].suffix(Self.unconfirmedMaximum) + [request]
      } else {
        store(request, in: &log)
      }
    case .messageSent(let message): take(message, of: server, into: &log)
    default: break
    }
    if let end = event.observation.lastLog.value {
      let accepted = unconfirmed.removeValue(forKey: server) ?? []
      let hasOtherEnd = statedEnds.updateValue(end, forKey: server)?.term != end.term
      if event.isStart { statedEnds[server] = nil }
      for request in accepted where hasOtherEnd { store(request, in: &log) }
      explain(end, of: server, in: &log)
    }
    log.follow(event)
    return log
  }

  private mutating func take(_ message: Message, of server: ServerID, into log: inout ShownLog) {
    switch message.body {
    case .appendEntriesRequest(let request):
      // A request that was built before the log changed says nothing about it now.
      guard request.entries.entries.allSatisfy({ log[$0.index].term.agrees(with: $0.term) }) else { return }
      store(request, from: ShownLog(), in: &log)
    case .requestVoteRequest(let request):
      if let end = request.lastLog.value { explain(end, of: server, in: &log) }
    default: break
    }
  }

  /// Accounts for a shown end of a log, if a request that is not answered yet or the server's own leadership has led to it.
  private mutating func explain(_ end: LogPosition, of server: ServerID, in log: inout ShownLog) {
    guard log[end.index].term != .known(end.term) else { return }
    if let request = pending[server]?.all.last(where: { $0.message.lastEntry == .known(end) }) {
      store(request, in: &log)
    } else if ledTerms[server] == end.term {
      log.hold(LogEntry(index: end.index, term: .known(end.term)))
    }
  }

  private mutating func store(_ request: Request, in log: inout ShownLog) {
    switch request.message.body {
    case .appendEntriesRequest(let body): store(body, from: request.value, in: &log)
    case .installSnapshotRequest(let body):
      log.hold(LogEntry(index: body.snapshot.lastIncludedIndex, term: body.snapshot.lastIncludedTerm))
    default: break
    }
  }

  /// A log with another entry before the request's keeps what it has, because the trace does not show what it did.
  private mutating func store(_ request: AppendEntriesRequest, from sender: ShownLog, in log: inout ShownLog)
  {
    if let previous = request.prevLog.value, previous.index > .zero {
      guard log[previous.index].term.agrees(with: .known(previous.term)) else { return }
      log.hold(LogEntry(index: previous.index, term: .known(previous.term)))
      log.complete(from: sender, through: previous.index)
    }
    for entry in request.entries.entries { log.hold(entry) }
    hasRebuilt = true
  }
}

extension Message {
  fileprivate func conflicts(with log: ShownLog) -> Bool {
    guard case .appendEntriesRequest(let request) = body else { return false }
    return request.entries.entries.contains { !log[$0.index].term.agrees(with: $0.term) }
  }

  /// The entry up to which a follower's log equals the leader's once it has accepted this request.
  fileprivate var lastEntry: Observed<LogPosition> {
    let last: LogEntry?
    switch body {
    case .appendEntriesRequest(let request) where request.entries.isWhole:
      guard let entry = request.entries.entries.last else { return request.prevLog }
      last = entry
    case .installSnapshotRequest(let request):
      last = LogEntry(index: request.snapshot.lastIncludedIndex, term: request.snapshot.lastIncludedTerm)
    default: last = nil
    }
    return last?.position ?? .unknown
  }
}
