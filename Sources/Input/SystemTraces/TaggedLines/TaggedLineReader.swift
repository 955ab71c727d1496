import TraceEvents
import TraceIO
import TraceReading

/// A reader of NDJSON in which the tagged lines are events; it supplies batching, counting and error positions.
protocol TaggedLineReader {
  associatedtype Scanner: TaggedLineScanner

  var scanner: Scanner { get set }
  var lines: LineReader { get }
  var file: FileID { get }
  var tally: ReadingTally { get set }

  /// Appends the line's events.
  mutating func append(
    _ line: Scanner.Line, at position: SourcePosition, to events: inout [TraceEvent]
  ) throws(MissingField)

  /// Discards the state that an unreadable line may have invalidated.
  mutating func forgetAfterLoss()
}

/// The most lines that one call reads.
private let batchLineCount = 256

extension TaggedLineReader {
  /// Reads a batch, as `TraceReader.read(into:)` does.
  mutating func readBatch(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    for _ in 0..<batchLineCount {
      guard try readLine(into: &events) else { return false }
    }
    return true
  }

  private mutating func readLine(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    do {
      guard let line = try lines.next() else { return false }
      tally.lines += 1
      guard let event = try scan(line) else {
        tally.linesWithoutEvents += 1
        return true
      }
      try append(event, of: line, to: &events)
      return true
    } catch {
      noteLoss(error)
      throw error
    }
  }

  private mutating func scan(_ line: LineReader.Line) throws(ReadingError) -> Scanner.Line? {
    do {
      return try lines.withBytes(of: line) { (bytes) throws(JSONError) in try scanner.scan(bytes) }
    } catch {
      throw error.reading(file: lines.name, line: line.number)
    }
  }

  private mutating func append(
    _ event: Scanner.Line, of line: LineReader.Line, to events: inout [TraceEvent]
  ) throws(ReadingError) {
    do {
      try append(event, at: SourcePosition(file: file, line: UInt32(clamping: line.number)), to: &events)
    } catch {
      throw ReadingError(
        file: lines.name, line: line.number,
        kind: .malformed(
          found: "no \(error.field)", expected: "this field in a line with the tag \(Scanner.envelope.tag)"))
    }
  }

  private mutating func noteLoss(_ error: ReadingError) {
    guard error.line != nil else { return }
    forgetAfterLoss()
    tally.badLines += 1
    if case .lineTooLong = error.kind { tally.lines += 1 }
  }
}
