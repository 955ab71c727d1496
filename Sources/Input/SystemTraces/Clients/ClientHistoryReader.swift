package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads a client history: the requests to a cluster and their responses.
///
/// Calls and returns are ordered by one clock or by their order in the file, which the writer is assumed to have observed.
/// Histories in different files are not ordered against each other or against servers' lines.
package struct ClientHistoryReader: TraceReader {
  /// How a history is written.
  package enum Syntax: Sendable {
    /// One JSON object per line.
    case json
    /// Jepsen's EDN maps, which may span several lines, or its console output.
    case edn
  }

  /// The most lines that one call reads.
  private static let batchLineCount = 256
  /// The most lines that one map may take.
  private static let recordLineMaximum = 64

  package let dialect = SourceDialect()
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let syntax: Syntax
  private let symbols: TraceSymbols
  private let file: FileID
  private var json: ClientJSONScanner
  private let edn: ClientEDNFields
  private var history = ClientHistory()
  private var unfinished = EDNText()
  private var hasEnded = false
  /// Whether the input is Jepsen's console output; nil until it is first read.
  private var isConsole: Bool?
  /// The number of events that were delivered before the first unreadable line; nil if there was none.
  private var countBeforeGap: Int?

  /// Lines of a map that is not closed yet.
  private struct EDNText {
    var bytes: [UInt8] = []
    var firstLine = 0
    var lineCount = 0
  }

  package init(_ lines: LineReader, symbols: TraceSymbols, syntax: Syntax) {
    self.lines = lines
    self.syntax = syntax
    self.symbols = symbols
    file = symbols.file(lines.name)
    json = ClientJSONScanner(symbols: symbols)
    edn = ClientEDNFields(symbols: symbols)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    if isConsole == nil {
      let prefix = lines.prefix(LineReader.probeLength)
      isConsole = syntax == .edn && !Self.recognizesMaps(prefix.span) && Self.recognizesConsole(prefix.span)
      if syntax == .json { json.setClock(from: prefix) }
    }
    do throws(ReadingError) {
      for _ in 0..<Self.batchLineCount {
        guard let line = try lines.next() else {
          if lines.isGrowing { return false }
          hasEnded = true
          deliver(into: &events)
          if unfinished.lineCount > 0 { throw unclosed() }
          return false
        }
        tally.lines += 1
        switch syntax {
        case .json: try takeJSON(line)
        case .edn: if isConsole == true { try takeConsole(line) } else { try takeEDN(line) }
        }
      }
      return true
    } catch {
      if error.line != nil { tally.badLines += 1 }
      // The events before the first gap can still be checked, so they are delivered before it.
      if !hasEnded, countBeforeGap == nil, history.isInOrderOfLines {
        deliver(into: &events)
        countBeforeGap = tally.events
      }
      throw error
    }
  }

  package mutating func release(into events: inout [TraceEvent]) {
    if hasEnded { return }
    hasEnded = true
    deliver(into: &events)
  }

  /// Appends the events that were not delivered yet.
  private mutating func deliver(into events: inout [TraceEvent]) {
    if history.hasAppends { symbols.payloadTexts.hasAppends = true }
    let new = history.events(symbols).dropFirst(countBeforeGap ?? 0)
    tally.events += new.count
    events += new
    if hasEnded { history = ClientHistory() }
  }

  private mutating func takeConsole(_ line: LineReader.Line) throws(ReadingError) {
    let bytes = lines.withBytes(of: line) { $0.copied }
    guard let console = JepsenConsoleLine(bytes[...]) else { return try take(nil, line.number) }
    guard let fields = console.fields(edn) else {
      throw ReadingError(
        file: lines.name, line: line.number, column: console.operation.startIndex + 1,
        kind: .malformed(
          found: ReadingError.quote(Array(console.operation).span),
          expected: "a process, a type, a function and a value, such as 3 :ok :read 1"))
    }
    // The value of a read in an unterminated last line may be truncated, which could cause a false alarm.
    if !line.isTerminated, fields.action == .known(.read), fields.type == .ok, console.endsInBareValue {
      tally.cutLines += 1
      return
    }
    try take(fields, line.number)
  }

  private mutating func takeJSON(_ line: LineReader.Line) throws(ReadingError) {
    let fields: ClientFields?
    do {
      fields = try lines.withBytes(of: line) { (bytes) throws(JSONError) in try json.scan(bytes) }
    } catch {
      throw error.reading(file: lines.name, line: line.number)
    }
    try take(fields, line.number)
  }

  private mutating func takeEDN(_ line: LineReader.Line) throws(ReadingError) {
    if unfinished.lineCount == 0 { unfinished.firstLine = line.number }
    unfinished.lineCount += 1
    unfinished.bytes += lines.withBytes(of: line) { $0.copied }
    unfinished.bytes.append(UInt8(ascii: "\n"))
    let text = unfinished
    var scanner = EDNScanner()
    do {
      while let value = try scanner.nextRecord(text.bytes.span) {
        try take(edn.fields(of: value, text.bytes.span), text.firstLine)
      }
      unfinished = EDNText()
    } catch let error as ReadingError {
      unfinished = EDNText()
      throw error
    } catch let fault as EDNScanner.Fault {
      try keep(after: scanner.recordStart, fault)
    } catch {
      preconditionFailure("the scanner throws its own errors")
    }
  }

  /// Keeps an unclosed map until more lines arrive, and discards the completed records before it.
  private mutating func keep(after start: Int, _ fault: EDNScanner.Fault) throws(ReadingError) {
    guard fault.isAtEnd, unfinished.lineCount < Self.recordLineMaximum else {
      let text = unfinished
      unfinished = EDNText()
      throw malformed(fault, text)
    }
    let done = unfinished.bytes[..<start]
    unfinished.firstLine += done.count { $0 == UInt8(ascii: "\n") }
    unfinished.bytes.removeFirst(start)
  }

  private func malformed(_ fault: EDNScanner.Fault, _ text: EDNText) -> ReadingError {
    let before = text.bytes[..<min(fault.position, text.bytes.count)]
    let line = text.firstLine + before.count { $0 == UInt8(ascii: "\n") }
    let column = before.reversed().prefix { $0 != UInt8(ascii: "\n") }.count + 1
    let rest = text.bytes[before.endIndex...].prefix { $0 != UInt8(ascii: "\n") }
    guard !rest.isEmpty else {
      return ReadingError(file: lines.name, line: line, kind: .unexpectedEnd(expected: "\(fault.expected)"))
    }
    return ReadingError(
      file: lines.name, line: line, column: column,
      kind: .malformed(found: ReadingError.quote(Array(rest).span), expected: "\(fault.expected)"))
  }

  private func unclosed() -> ReadingError {
    ReadingError(
      file: lines.name, line: unfinished.firstLine,
      kind: .unexpectedEnd(expected: "the end of the map that begins here"))
  }

  private mutating func take(_ fields: ClientFields?, _ line: Int) throws(ReadingError) {
    let position = SourcePosition(file: file, line: UInt32(clamping: line))
    if let fields, let time = fields.unreadableTime, fields.type == nil, fields.hasFunction,
      !fields.isNoClient
    {
      let expected =
        "a number, or a timestamp with an unambiguous date and seconds, such as 2026-11-23T06:55:54Z"
      throw ReadingError(
        file: lines.name, line: line, kind: .malformed(found: "the time \(time)", expected: expected))
    }
    let record: ClientRecord?
    do {
      record = try fields?.record(at: position)
    } catch {
      throw ReadingError(
        file: lines.name, line: line,
        kind: .malformed(found: "no \(error.field)", expected: "this field in every client operation"))
    }
    guard let record else {
      tally.linesWithoutEvents += 1
      return
    }
    guard history.count < ClientHistory.recordMaximum else {
      throw ReadingError(
        file: lines.name,
        kind: .malformed(
          found: "more than \(ClientHistory.recordMaximum) records", expected: "a shorter history"))
    }
    history.append(record)
  }
}
