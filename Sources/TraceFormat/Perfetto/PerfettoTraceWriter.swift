/// Writes Chrome's trace events, which Perfetto and chrome://tracing draw.
///
/// Each server is a process, with its roles on one thread and its messages on another. An arrow joins each send to its receipt.
/// Votes, commits and truncations are instants; the term and the commit index are counters. The trace is one JSON object, whose
/// last member, `otherData`, describes the time base.
package struct PerfettoTraceWriter: TraceWriter {
  let symbols: TraceSymbols
  private var hasGuesses = false
  var json = JSONWriter()

  /// The dialect of the events that are being written.
  private var dialect: SourceDialect
  private var clock: PerfettoClock
  private let periods: [PerfettoPeriod]
  /// The servers that `periods` are about.
  private let diagnosed: Set<LineOwner>
  private var names: [ServerID: String] = [:]
  /// Each server's index in `drawn`.
  private var servers: [LineOwner: Int] = [:]
  private var drawn: [PerfettoServer] = []
  /// The arrow IDs of the messages that were sent and not yet received.
  private var pairing = MessageLedger<UInt64>(capacity: 1 << 16)
  private var messageCount: UInt64 = 0

  package init(symbols: TraceSymbols) { self.init(symbols: symbols, dialect: SourceDialect()) }

  /// - Parameter dialect: the dialect of events that are written without a batch.
  package init(symbols: TraceSymbols, dialect: SourceDialect, periods: [PerfettoPeriod] = []) {
    self.periods = periods
    diagnosed = Set(periods.compactMap { $0.owner(symbols) })
    clock = PerfettoClock(origin: periods.map(\.begin).min())
    self.dialect = dialect
    self.symbols = symbols
    for case .server(let server, let name) in periods.map(\.track) { names[symbols.canonical(server)] = name }
    json.beginObject()
    json.key("traceEvents")
    json.beginArray()
  }

  package var byteCount: Int { json.bytes.count }

  package mutating func takeBytes() -> [UInt8] {
    defer { json.bytes = [] }
    return json.bytes
  }

  package mutating func write(_ event: TraceEvent) {
    let time = clock.time(of: event)
    let id = periods.isEmpty ? event.server : symbols.canonical(event.server)
    let place = server(LineOwner(server: id, group: event.group), at: time)
    var server = drawn[place]
    follow(event, &server, at: time)
    server.latest = max(server.latest, time)
    writeInstant(event, server.process, at: time)
    writeMessage(event, &server, at: time)
    drawn[place] = server
  }

  package mutating func write(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    write(items: batch.items)
    dialect = batch.dialect
    write(events)
  }

  package mutating func write(items: [TraceItem]) {
    if items.contains(.note(.guessed)) { hasGuesses = true }
  }

  package mutating func finish() {
    for var server in drawn { end(&server, at: server.latest) }
    for period in periods {
      guard period.name != nil, let owner = period.owner(symbols) else { continue }
      let place = server(owner, at: period.begin)
      write(period, drawn[place].process, thread: PerfettoServer.Thread.role.rawValue)
    }
    writeClusters(periods.filter { $0.owner(symbols) == nil }, firstProcess: drawn.count + 1)
    json.endArray()
    json.member("displayTimeUnit", verbatim: "ms")
    json.key("otherData")
    json.beginObject()
    json.member("producer", verbatim: "raft-trace")
    json.member("time", verbatim: (clock.source ?? .logicalTicks).rawValue)
    json.endObject()
    json.endObject()
    json.newline()
  }

  func name(of server: ServerID) -> String { names[symbols.canonical(server)] ?? symbols.legibleName(server) }

  /// The group's name and a space, unless it is the default group.
  func prefix(of group: GroupID) -> String {
    group == TraceSymbols.defaultGroup ? "" : symbols.groupNames.legible(group.rawValue) + " "
  }

  private mutating func server(_ key: LineOwner, at time: Int64) -> Int {
    if let place = servers[key] { return place }
    let server = PerfettoServer(
      process: drawn.count + 1, hasGivenPeriods: diagnosed.contains(key), latest: time)
    servers[key] = drawn.count
    drawn.append(server)
    let name = prefix(of: key.group) + self.name(of: key.server)
    writeMetadata(
      "process_name", server.process, thread: 0, name: name + (hasGuesses ? " (guessed)" : "")
    )
    for thread in PerfettoServer.Thread.allCases {
      writeMetadata("thread_name", server.process, thread: thread.rawValue, name: "\(thread)")
    }
    return drawn.count - 1
  }

  /// Draws the changes that an event makes to its server's role, term and commit index.
  private mutating func follow(_ event: TraceEvent, _ server: inout PerfettoServer, at time: Int64) {
    // Unless the trace is complete, the earlier process may have ended at any moment after its last event.
    if event.name == .start { end(&server, at: dialect.isComplete ? time : server.latest) }
    server.state.follow(event, with: &server.log, dialect: dialect, symbols: symbols)
    let state = server.state
    let name = state.role.value?.word ?? (state.isCampaigning ? "campaigning" : nil)
    if name != server.period?.name || state.term.lowerBound != server.period?.term.lowerBound {
      end(&server, at: time)
      server.period = name.map { PerfettoServer.Period(name: $0, term: state.term, begin: time) }
    } else {
      server.period?.term = state.term
    }
    if let term = state.term.value, term != server.counters.term {
      server.counters.term = term
      writeCounter("term", term.rawValue, server.process, at: time)
    }
    if let commitIndex = state.commitIndex.value, commitIndex != server.counters.commitIndex {
      server.counters.commitIndex = commitIndex
      writeCounter("commitIndex", commitIndex.rawValue, server.process, at: time)
    }
  }

  private mutating func end(_ server: inout PerfettoServer, at time: Int64) {
    guard let period = server.period, !server.hasGivenPeriods else { return }
    server.period = nil
    writeSlice(period.name, server.process, .role, begin: period.begin, duration: max(0, time - period.begin))
    if let term = period.term.lowerBound {
      json.object("args") { $0.member(period.term.isExact ? "term" : "termAtLeast", term.rawValue) }
    }
    json.endObject()
  }

  private mutating func writeMessage(_ event: TraceEvent, _ server: inout PerfettoServer, at time: Int64) {
    switch event.kind {
    case .messageSent(let message):
      let begin = drawMessage("send", message, &server, at: time)
      messageCount += 1
      pairing.send(message, in: event.group, messageCount)
      writeArrow("s", messageCount, message, server.process, at: begin)
    case .messageReceived(let message):
      let begin = drawMessage("receive", message, &server, at: time)
      guard let number = pairing.receive(message, in: event.group) else { return }
      writeArrow("f", number, message, server.process, at: begin)
    case .messageDropped(let message): _ = drawMessage("drop", message, &server, at: time)
    case .messageDuplicated(let message): pairing.duplicate(message, in: event.group)
    default: break
    }
  }

  /// Draws a slice after the previous one, and returns its start time.
  private mutating func drawMessage(
    _ verb: String, _ message: Message, _ server: inout PerfettoServer, at time: Int64
  ) -> Int64 {
    let begin = max(time, server.messagesEnd)
    server.messagesEnd = begin + clock.messageDuration
    writeSlice(
      "\(verb) \(message.body.type.rawValue)", server.process, .messages, begin: begin,
      duration: clock.messageDuration)
    json.key("args")
    json.beginObject()
    writeArgument("from", message.source)
    if let destination = message.destination.value { writeArgument("to", destination) }
    json.member("term", message.term.value?.rawValue)
    json.endObject()
    json.endObject()
    return begin
  }
}
