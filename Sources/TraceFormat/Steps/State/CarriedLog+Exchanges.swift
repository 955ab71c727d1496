/// Fills the log of a server that shows no appends from the requests that it sends and accepts (Raft §5.3).
///
/// Only pictures ask for this. A faulty server need not store what it accepts, so a proof takes requests from the tree of entries.
extension CarriedLog {
  /// Each has the sender's log when it arrived.
  fileprivate typealias Request = PendingRequests<ShownLog>.Request

  struct Exchanges: Sendable {
    fileprivate var pending = PendingRequests<ShownLog>()
    fileprivate var ledTerm: Term?
    fileprivate var showsAppends = false
    /// The end that the server's latest state has shown.
    fileprivate var statedEnd: LogPosition?
    /// The accepted requests that would replace entries, until the next state shows whether they did.
    fileprivate var unconfirmed: [Request] = []
    fileprivate var hasAdded = false
  }

  private static let unconfirmedMaximum = 8

  /// Whether a message has added to the log.
  package var isFromMessages: Bool { exchanges.hasAdded }

  /// Takes in what an event's message shows, before the log follows that event.
  ///
  /// - Parameters:
  ///   - isTrusted: whether the server can be assumed to store the entries that it accepts.
  ///   - senderLog: the present log of the server whose request arrives.
  package mutating func takeExchange(
    _ event: TraceEvent, ledTerm: Term?, isTrusted: Bool, senderLog: ShownLog?
  ) {
    if event.name == .entriesAppended { exchanges.showsAppends = true }
    guard !exchanges.showsAppends else { return }
    exchanges.ledTerm = ledTerm ?? exchanges.ledTerm
    switch event.kind {
    case .start: exchanges.pending = PendingRequests()
    case .messageReceived(let message) where message.body.comesFromLeader:
      exchanges.pending.add(message, rpc: event.rpc, senderLog ?? ShownLog())
    case .messageSent(let reply) where reply.body.isResponse:
      answer(with: reply, rpc: event.rpc, isTrusted: isTrusted)
    case .messageSent(let message): send(message)
    default: break
    }
    guard let end = event.observation.lastLog.value else { return }
    let hasOtherEnd = exchanges.statedEnd?.term != end.term
    exchanges.statedEnd = event.isStart ? nil : end
    for request in exchanges.unconfirmed where hasOtherEnd { store(request) }
    exchanges.unconfirmed = []
    explain(end)
  }

  private mutating func answer(with reply: Message, rpc: UInt64?, isTrusted: Bool) {
    guard let request = exchanges.pending.answer(with: reply, rpc: rpc), reply.body.isPositive == true,
      Observed(reply.body.reachedIndex).agrees(with: request.message.lastEntry.map(\.index))
    else { return }
    if !isTrusted, exchanges.statedEnd != nil, request.message.conflicts(with: shown) {
      exchanges.unconfirmed = exchanges.unconfirmed.suffix(Self.unconfirmedMaximum) + [request]
    } else {
      store(request)
    }
  }

  private mutating func send(_ message: Message) {
    switch message.body {
    case .appendEntriesRequest(let request):
      // A request that was built before the log changed says nothing about it now.
      if !message.conflicts(with: shown) { store(request, from: ShownLog()) }
    case .requestVoteRequest(let request): if let end = request.lastLog.value { explain(end) }
    default: break
    }
  }

  /// Accounts for a shown end of a log, if a request that is not answered yet or the server's own leadership has led to it.
  private mutating func explain(_ end: LogPosition) {
    guard shown[end.index].term != .known(end.term) else { return }
    if let request = exchanges.pending.all.last(where: { $0.message.lastEntry == .known(end) }) {
      store(request)
    } else if exchanges.ledTerm == end.term {
      shown.hold(LogEntry(index: end.index, term: .known(end.term)))
    }
  }

  private mutating func store(_ request: Request) {
    switch request.message.body {
    case .appendEntriesRequest(let body): store(body, from: request.value)
    case .installSnapshotRequest(let body):
      shown.hold(LogEntry(index: body.snapshot.lastIncludedIndex, term: body.snapshot.lastIncludedTerm))
    default: break
    }
  }

  /// A log with another entry before the request's keeps what it has, because the trace does not show what it did.
  private mutating func store(_ request: AppendEntriesRequest, from sender: ShownLog) {
    if let previous = request.prevLog.value, previous.index > .zero {
      guard shown[previous.index].term.agrees(with: .known(previous.term)) else { return }
      shown.hold(LogEntry(index: previous.index, term: .known(previous.term)))
      shown.complete(from: sender, through: previous.index)
    }
    for entry in request.entries.entries { shown.hold(entry) }
    exchanges.hasAdded = true
    doubt = nil
  }
}

extension Message {
  fileprivate func conflicts(with log: ShownLog) -> Bool {
    guard case .appendEntriesRequest(let request) = body else { return false }
    return request.entries.entries.contains { !log[$0.index].term.agrees(with: $0.term) }
  }

  /// The entry up to which a follower's log equals the leader's once it has accepted this request.
  fileprivate var lastEntry: Observed<LogPosition> {
    switch body {
    case .appendEntriesRequest(let request) where request.entries.isWhole:
      request.entries.entries.last?.position ?? request.prevLog
    case .installSnapshotRequest(let request):
      LogEntry(index: request.snapshot.lastIncludedIndex, term: request.snapshot.lastIncludedTerm).position
    default: .unknown
    }
  }
}
