/// Writes a log with vector clocks, which ShiViz draws and `ShiVizTraceReader` reads.
///
/// The first line is the regular expression of a record, the second (the delimiter) is empty, and the third is the native header.
/// A record is two lines: the host with its clock, and the event in native JSON. The expression skips the header and directives.
///
/// A receipt that is read before its send, as happens with one log per server, is held with all later events of its server until
/// the send arrives. Nothing is held if the source is already ordered, and at most 65,536 events otherwise.
package struct ShiVizTraceWriter: TraceWriter {
  static let expression = #"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)"#
  private static let heldMaximum = 1 << 16

  private let symbols: TraceSymbols
  private var dialect: SourceDialect
  private var bytes: [UInt8]
  private var native: NativeTraceWriter
  private var clocks = ShiVizClocks()
  private var held: [ServerID: ArraySlice<TraceEvent>] = [:]
  /// The servers with held events, in the order in which they began to wait.
  private var waiting: [ServerID] = []
  private var heldCount = 0

  package init(symbols: TraceSymbols, dialect: SourceDialect, producer: String? = nil) {
    self.symbols = symbols
    self.dialect = dialect
    native = NativeTraceWriter(symbols: symbols, dialect: dialect, producer: producer)
    bytes = Array("\(Self.expression)\n\n".utf8)
  }

  package var byteCount: Int { bytes.count + native.byteCount }

  package mutating func takeBytes() -> [UInt8] {
    writeHeader()
    defer { bytes = [] }
    return bytes
  }

  package mutating func write(_ event: TraceEvent) {
    writeHeader()
    if held[event.server] == nil, dialect.isOrdered || clocks.canAdvance(past: event) {
      record(event)
      releaseWaiting()
      return
    }
    if held[event.server] == nil { waiting.append(event.server) }
    held[event.server, default: []].append(event)
    heldCount += 1
    if heldCount > Self.heldMaximum { releaseFirst() }
  }

  /// Writes a batch; the log is one source, so a gap applies to all of its servers.
  package mutating func write(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    for case .note(.kind(let kind, let isDeclared)) in batch.items {
      native.note(kind, isDeclared: isDeclared)
    }
    native.writeIdentityChanges()
    if !batch.dialect.isComplete, !events.isEmpty, dialect.isComplete {
      dialect.isComplete = false
      native.declare(dialect, ofSource: 0)
    }
    appendOneLine(native.takeBytes())
    write(items: batch.items.filter(\.precedesEvents))
    write(events)
    write(items: batch.items.filter { !$0.precedesEvents })
  }

  package mutating func write(items: [TraceItem]) {
    for var item in items {
      if case .gap(_, let location) = item {
        releaseAll()
        item = .gap(source: 0, location: location)
      }
      native.write(items: [item])
      appendOneLine(native.takeBytes())
    }
  }

  package mutating func finish() { releaseAll() }

  /// Takes the header from the native writer, where it has waited for the kind of the run.
  private mutating func writeHeader() {
    if native.byteCount > 0 { appendOneLine(native.takeBytes()) }
  }

  private mutating func releaseAll() {
    while !waiting.isEmpty { releaseFirst() }
  }

  /// Writes the longest-held event without its send, and then the events that it blocked.
  private mutating func releaseFirst() {
    recordFirst(of: waiting[0])
    releaseWaiting()
  }

  private mutating func releaseWaiting() {
    var moved = !waiting.isEmpty
    while moved {
      moved = false
      for server in waiting {
        while let event = held[server]?.first, clocks.canAdvance(past: event) {
          recordFirst(of: server)
          moved = true
        }
      }
    }
  }

  /// Writes the oldest held event of a server.
  private mutating func recordFirst(of server: ServerID) {
    guard let event = held[server]?.popFirst() else { return }
    heldCount -= 1
    if held[server]?.isEmpty == true {
      held[server] = nil
      waiting.removeAll { $0 == server }
    }
    record(event)
  }

  private mutating func record(_ event: TraceEvent) {
    let clock = clocks.advance(past: event)
    bytes += ShiVizName.host(symbols.legibleName(event.server)).utf8
    bytes.append(UInt8(ascii: " "))
    var json = JSONWriter()
    json.beginObject()
    for server in symbols.sortedByName(clock.components.map(\.server)) {
      json.key(text: ShiVizName.host(symbols.legibleName(server)))
      json.value(clock[server])
    }
    json.endObject()
    bytes += json.bytes
    bytes.append(UInt8(ascii: "\n"))
    var event = event
    event.clock = .unknown
    native.write(event)
    appendOneLine(native.takeBytes())
  }

  /// Appends JSON with U+2028 and U+2029 escaped, because browsers treat them as line ends.
  private mutating func appendOneLine(_ json: [UInt8]) {
    var i = 0
    while i < json.count {
      if json[i] == 0xe2, i + 2 < json.count, json[i + 1] == 0x80, json[i + 2] | 1 == 0xa9 {
        bytes += (json[i + 2] == 0xa8 ? #"\u2028"# : #"\u2029"#).utf8
        i += 3
      } else {
        bytes.append(json[i])
        i += 1
      }
    }
  }
}
