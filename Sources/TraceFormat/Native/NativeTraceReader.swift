/// Reads the native format: a header, then one event a line.
///
/// Normative: `Documentation/TraceFormat.md`. Unknown keys are errors, because a skipped key would be a fact that is not checked.
/// A batch holds the events of one source, or one directive.
public struct NativeTraceReader: TraceReader, SectionedReader {
  /// The dialect of the source that the latest batch came from.
  public var dialect: SourceDialect { directives.dialect }
  package var section: TraceSection { directives.section }
  public private(set) var tally = ReadingTally()
  /// The program that wrote the trace, where its header says so.
  public private(set) var producer: String?

  private static let batchSize = 256

  private let lines: LineReader
  private var parser: NativeEventParser
  /// Only blank lines were seen so far.
  private var isAtFirstLine = true
  private var hasEnded = false
  private let symbols: TraceSymbols
  private var directives: DirectiveInterpreter
  /// A line that was parsed and belongs to the next batch.
  private var pending: Record?

  private enum Record {
    case event(TraceEvent, source: Int)
    case directive(NativeDirective, line: Int)
  }

  /// Reads the lines from where they are; the names of servers and the like are interned in `symbols`.
  public init(_ lines: LineReader, symbols: TraceSymbols) {
    self.symbols = symbols
    self.lines = lines
    directives = DirectiveInterpreter(symbols: symbols)
    parser = NativeEventParser(symbols: symbols, file: symbols.file(lines.name))
  }

  public mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    directives.section.notes = []
    let start = events.count
    while events.count < start + Self.batchSize {
      guard let record = pending == nil ? try nextRecord() : pending.take() else { return false }
      switch record {
      case .event(let event, let source) where events.count == start || source == section.source:
        directives.section.source = source
        if case .serverNamed(let name) = event.kind { symbols.setDisplayName(name, of: event.server) }
        events.append(event)
        tally.events += 1
      case .directive(let directive, let line) where events.count == start:
        directives.apply(directive, line: line, tally: &tally)
        return true
      case .event, .directive:
        pending = record
        return true
      }
    }
    return true
  }

  private mutating func nextRecord() throws(ReadingError) -> Record? {
    while !hasEnded, let line = try nextLine() {
      do throws(ReadingError) {
        let record = try lines.withBytes(of: line) { (bytes) throws(ReadingError) in
          try parse(bytes, number: line.number)
        }
        if record != nil { return record }
        tally.linesWithoutEvents += 1
      } catch {
        throw located(error, at: line.number)
      }
    }
    return nil
  }

  private mutating func nextLine() throws(ReadingError) -> LineReader.Line? {
    do throws(ReadingError) {
      guard let line = try lines.next() else {
        hasEnded = true
        return nil
      }
      tally.lines += 1
      return line
    } catch {
      if error.line != nil {
        tally.lines += 1
        tally.badLines += 1
      }
      throw error
    }
  }

  /// The content of a line; nil for a blank line and for the header.
  private mutating func parse(_ line: Span<UInt8>, number: Int) throws(ReadingError) -> Record? {
    if Self.isBlank(line) { return nil }
    if isAtFirstLine, try readHeader(line) { return nil }
    do throws(ReadingError) {
      return .event(try parser.event(line, number: number), source: parser.source)
    } catch {
      if NativeDirective.isDirective(line) { return .directive(try NativeDirective(line), line: number) }
      guard NativeHeader.isHeader(line) else { throw error }
      throw NativeScanner.malformed("another header", expected: "an event; a header begins the file")
    }
  }

  /// False where the line is no header but an event.
  private mutating func readHeader(_ line: Span<UInt8>) throws(ReadingError) -> Bool {
    isAtFirstLine = false
    guard NativeHeader.isHeader(line) else { return false }
    let header = try NativeHeader(line)
    directives.headerDialect = header.dialect
    producer = header.producer
    return true
  }

  /// Completes an error of the current line and counts it.
  private mutating func located(_ error: ReadingError, at line: Int) -> ReadingError {
    var error = error
    error.file = lines.name
    error.line = line
    tally.badLines += 1
    hasEnded = !error.linesBehindAreReadable
    return error
  }

  private static func isBlank(_ line: Span<UInt8>) -> Bool {
    for i in line.indices where line[i] != 0x20 && line[i] != 0x09 && line[i] != 0x0d { return false }
    return true
  }
}
