package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads a segment of an etcd server's write-ahead log, which has no timestamps.
///
/// `file:line` counts records, from 1. Each segment is a separate history, because it does not show what the next one overwrites.
package struct EtcdWALReader: TraceReader {
  /// A segment has 64 MB unless its last record was larger.
  private static let lengthMaximum = 1 << 29

  package let dialect = SourceDialect.durable(.onApply)
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let file: FileID
  private var interpreter: EtcdWALInterpreter
  private var bytes: [UInt8]?
  private var frames = EtcdWALFrames()
  private var hasEnded = false

  /// Reads the records of a file; `names` is shared by the readers of one input.
  package init(_ lines: LineReader, symbols: TraceSymbols, names: ServerAliases? = nil) {
    self.lines = lines
    file = symbols.file(lines.name)
    interpreter = EtcdWALInterpreter(symbols: symbols, names: names)
  }

  /// Whether the bytes begin with a checksum record and a metadata record, as every segment does.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    // Byte 7 is the padding byte of the first length field, in which these four bits are never set.
    guard prefix.count > 24, prefix[7] & 0x78 == 0 else { return false }
    var frames = EtcdWALFrames()
    guard let first = try? frames.next(prefix), first.type == 4, first.data.isEmpty,
      let second = try? frames.next(prefix)
    else { return false }
    return second.type == 1
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    let bytes = try opened()
    for _ in 0..<256 {
      guard try readRecord(bytes.span, &events) else {
        hasEnded = true
        self.bytes = nil
        try verifyEnd(bytes.span)
        return false
      }
    }
    return true
  }

  /// Throws if a segment that is not the last of its folder is damaged, as etcd does when it opens its log.
  ///
  /// Such damage has lost synced records, so the rest of the log does not represent the server's history.
  package static func verifyCompletedSegment(at path: String) throws(ReadingError) {
    let neighbours = EtcdWALNeighbours(of: path)
    if let error = neighbours.damagedPredecessor { throw error }
    guard !neighbours.isLast, let source = try? ByteSource(path: path) else { return }
    var reader = EtcdWALReader(LineReader(source), symbols: TraceSymbols())
    let bytes = try reader.opened()
    while (try? reader.frames.next(bytes.span)) != nil {}
    // The reader reports the record at which the scan stopped, or checks the end of the segment.
    var events: [TraceEvent] = []
    _ = try reader.read(into: &events)
  }

  /// Only the last segment may end in a torn write; in any other, missing bytes are lost records.
  private mutating func verifyEnd(_ bytes: Span<UInt8>) throws(ReadingError) {
    let neighbours = EtcdWALNeighbours(of: lines.name)
    let place = "at byte \(frames.offset + 1)"
    if !neighbours.isLast, !frames.isAtEnd(of: bytes) {
      throw malformed(
        record: frames.count + 1, "a truncated or zeroed record \(place)",
        expected: "a complete record, because only the last segment can have a torn write")
    }
    if let expected = neighbours.finalCheckSum, expected != frames.checkSum {
      throw malformed(
        record: frames.count + 1, "the end of the segment \(place)",
        expected: "more records, because the next segment starts with a different checksum")
    }
    guard let damage = neighbours.damagedPredecessor else { return }
    tally.badLines += 1
    throw damage
  }

  private mutating func opened() throws(ReadingError) -> [UInt8] {
    if let bytes { return bytes }
    do throws(ReadingError) {
      let read = try lines.readToEnd(lengthMaximum: Self.lengthMaximum)
      bytes = read
      return read
    } catch {
      hasEnded = true
      throw error
    }
  }

  private mutating func readRecord(
    _ bytes: Span<UInt8>, _ events: inout [TraceEvent]
  ) throws(ReadingError) -> Bool {
    let number = frames.count + 1
    let start = frames.offset
    let frame: WALRecord?
    do throws(EtcdWALFrames.Fault) {
      frame = try frames.next(bytes)
    } catch {
      guard case .malformed(let offset, let found, let expected) = error else { return false }
      throw malformed(record: number, "\(found) at byte \(offset + 1)", expected: expected)
    }
    guard let frame else { return false }
    tally.lines += 1
    switch EtcdWALRecord.Reading(frame) {
    case .nothingOfRaft: tally.linesWithoutEvents += 1
    case .malformed:
      throw malformed(
        record: number, "undecodable data at byte \(start + 1)", expected: "protobuf-encoded record contents")
    case .record(let record):
      guard interpreter.interpret(record, SourcePosition(file: file, line: UInt32(clamping: number)), &events)
      else {
        throw malformed(
          record: number, "no metadata at byte \(frames.offset + 1)",
          expected: "an initial metadata record that identifies the server")
      }
    }
    return true
  }

  /// Ends the reading at a record, and counts it as unreadable.
  private mutating func malformed(record: Int, _ found: String, expected: String) -> ReadingError {
    hasEnded = true
    tally.badLines += 1
    return ReadingError(file: lines.name, line: record, kind: .malformed(found: found, expected: expected))
  }
}
