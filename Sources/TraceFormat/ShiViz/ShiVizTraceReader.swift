/// Reads logs with vector clocks in ShiViz's format.
///
/// The first line is the regular expression of a record, and the second is the delimiter between executions or is empty. Without
/// them, the log has GoVector's format: a line with the host and the clock, then a line with the event. Lines that match nothing
/// are skipped, as ShiViz does.
///
/// The output of `ShiVizTraceWriter` is read back event by event. Other logs yield only the clock and the state that `ShiVizText`
/// finds; nothing else is guessed. Executions become groups.
package struct ShiVizTraceReader: TraceReader, SectionedReader {
  private static let batchSize = 256

  package var dialect: SourceDialect { directives.dialect }
  package var section: Int { directives.section }
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let symbols: TraceSymbols
  private var header: ShiVizHeader?
  /// The lines that were read and belong to no record yet.
  private var window: [Line] = []
  private var hasBegun = false
  private var hasEnded = false
  private var group = TraceSymbols.defaultGroup
  private var executionCount = 1
  private var interpreter: ShiVizInterpreter
  private var directives: DirectiveInterpreter

  private typealias Line = ShiVizInterpreter.Line

  package init(_ lines: LineReader, symbols: TraceSymbols) {
    self.lines = lines
    self.symbols = symbols
    directives = DirectiveInterpreter(symbols: symbols)
    interpreter = ShiVizInterpreter(symbols: symbols, file: symbols.file(lines.name))
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let start = events.count
    while events.count < start + Self.batchSize {
      if !hasBegun { try readHeader() }
      guard let header else { return false }
      try fill(header.expression.lineCount)
      guard let first = window.first else { return false }
      if interpreter.isOwn, NativeDirective.isDirective(first.bytes.span) {
        if events.count == start { try readDirective(first) }
        return true
      }
      if try !readDelimiter(header, first) { try readRecord(header, first, into: &events) }
    }
    return true
  }

  package mutating func takeItems() -> [TraceItem] { directives.takeItems() }

  private mutating func readDirective(_ line: Line) throws(ReadingError) {
    drop(1)
    tally.linesWithoutEvents -= 1
    do throws(ReadingError) {
      directives.apply(try NativeDirective(line.bytes.span), line: line.number, of: lines.name, tally: &tally)
    } catch {
      throw located(error, line.number)
    }
  }

  private mutating func readHeader() throws(ReadingError) {
    hasBegun = true
    try fill(2)
    while let first = window.first, first.bytes.allSatisfy({ $0 == 0x20 || $0 == 0x09 }) {
      drop(1)
      try fill(2)
    }
    guard let first = window.first else { return }
    guard ShiVizHeader.isExpression(first.bytes.span) else {
      header = ShiVizHeader.default(for: text(ofFirst: 2))
      if header == nil { throw unknown(first) }
      return
    }
    drop(1)
    do throws(ReadingError) {
      header = try ShiVizHeader(expression: first.bytes.span)
      try readDelimiterExpression()
    } catch {
      header = nil
      throw located(error, first.number)
    }
  }

  /// Reads the delimiter from the second line, unless the records begin there.
  private mutating func readDelimiterExpression() throws(ReadingError) {
    guard let expression = header?.expression else { return }
    try fill(max(2, expression.lineCount))
    guard let second = window.first else { return }
    if second.bytes.isEmpty { return drop(1) }
    let joined = text(ofFirst: expression.lineCount)
    if try ShiVizRecord(joined, expression, beginningBefore: second.bytes.count) != nil { return }
    if (try? NativeHeader(second.bytes.span)) != nil { return }
    drop(1)
    header?.delimiter = try ShiVizExpression(second.bytes.span)
  }

  /// Consumes the line if it is a native header or a delimiter between executions; returns whether it did.
  private mutating func readDelimiter(_ header: ShiVizHeader, _ line: Line) throws(ReadingError) -> Bool {
    if !interpreter.isOwn, tally.events == 0, NativeHeader.isHeader(line.bytes.span) {
      drop(1)
      do throws(ReadingError) {
        directives.headerDialect = try NativeHeader(line.bytes.span).dialect
      } catch {
        throw located(error, line.number)
      }
      interpreter.isOwn = true
      return true
    }
    let match = try search(from: line) { () throws(ReadingError) in
      try header.delimiter?.firstMatch(in: line.bytes, beginningBefore: line.bytes.count)
    }
    guard let match else { return false }
    drop(1)
    beginExecution(label: match.first.flatMap { $0 }.map { Array(line.bytes[$0]) })
    return true
  }

  /// Each execution is a separate group, because executions are independent.
  private mutating func beginExecution(label: [UInt8]?) {
    guard tally.events > 0 || label != nil else { return }
    if tally.events > 0 { executionCount += 1 }
    group = label.map { symbols.group($0.span) } ?? symbols.group("execution \(executionCount)")
  }

  private mutating func readRecord(
    _ header: ShiVizHeader, _ first: Line, into events: inout [TraceEvent]
  ) throws(ReadingError) {
    let lines = Array(window.prefix(header.expression.lineCount))
    let joined = text(ofFirst: lines.count)
    let record = try search(from: first) { () throws(ReadingError) in
      try ShiVizRecord(joined, header.expression, beginningBefore: first.bytes.count)
    }
    guard let record else { return drop(1) }
    // The lines after the end of the match are matched again.
    let used = 1 + joined[..<record.end].count { $0 == 0x0a }
    drop(used)
    let place = ShiVizInterpreter.Place(record: record, text: joined, lines: lines)
    do throws(ReadingError) {
      events.append(try interpreter.event(place, group: group))
    } catch {
      tally.linesWithoutEvents -= 1
      throw located(error, error.line ?? place.line(of: record.event))
    }
    tally.events += 1
    tally.linesWithoutEvents -= 1
  }

  /// Runs a search that begins in the window's first line; if it gives up, that line is unreadable.
  private mutating func search<Match>(
    from line: Line, _ find: () throws(ReadingError) -> Match?
  ) throws(ReadingError) -> Match? {
    do {
      return try find()
    } catch {
      drop(1)
      throw located(error, line.number)
    }
  }

  /// Reads lines until the window holds `count` of them, or the input ends.
  ///
  /// Each line is counted in `linesWithoutEvents` until it turns out to be a record or a directive.
  private mutating func fill(_ count: Int) throws(ReadingError) {
    while window.count < count, !hasEnded {
      do throws(ReadingError) {
        guard let line = try lines.next() else {
          hasEnded = true
          return
        }
        tally.lines += 1
        tally.linesWithoutEvents += 1
        let bytes = lines.withBytes(of: line) { $0.copied }
        window.append(Line(number: line.number, bytes: bytes))
      } catch {
        if error.line != nil {
          tally.lines += 1
          tally.badLines += 1
        }
        throw error
      }
    }
  }

  /// The first lines of the window, joined by newlines.
  private func text(ofFirst count: Int) -> [UInt8] {
    Array(window.prefix(count).map(\.bytes).joined(separator: [0x0a]))
  }

  private mutating func drop(_ count: Int) { window.removeFirst(min(count, window.count)) }

  private func unknown(_ line: Line) -> ReadingError {
    ReadingError(
      file: lines.name, line: line.number, found: ReadingError.quote(line.bytes.span),
      expected: "an expression with the groups host, clock and event, or a host with its clock")
  }

  /// Adds the file and the line to the error of a line that was already counted.
  private mutating func located(_ error: ReadingError, _ line: Int) -> ReadingError {
    var error = error
    error.file = lines.name
    error.line = line
    tally.badLines += 1
    directives.headerDialect.isComplete = false
    return error
  }
}
