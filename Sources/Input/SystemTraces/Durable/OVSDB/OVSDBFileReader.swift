package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the database file of a clustered OVSDB server (Open vSwitch): its log, term, vote and commit index, without times.
///
/// Each record is a line `OVSDB CLUSTER <length> <SHA-1>` and a line of JSON. A truncated last record results from a crash and is
/// skipped, as ovsdb-server does.
package struct OVSDBFileReader: TraceReader {
  private static let magic: StaticString = "OVSDB CLUSTER "
  /// The most records that one call reads.
  private static let batchRecordCount = 256

  package let dialect = SourceDialect.durable(.onAppend)
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let file: FileID
  private let names: ServerAliases
  private let scanner: OVSDBRecordScanner
  private var log: DurableLog?
  private var hasEnded = false

  /// Reads the records of a file; `names` is shared by the readers of one input.
  package init(_ lines: LineReader, symbols: TraceSymbols, names: ServerAliases? = nil) {
    self.lines = lines
    self.names = names ?? ServerAliases(symbols: symbols)
    file = symbols.file(lines.name)
    scanner = OVSDBRecordScanner(symbols: symbols)
  }

  /// Whether the file begins with the magic of a clustered database.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool { prefix.matches(magic) }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    for _ in 0..<Self.batchRecordCount {
      guard try readRecord(into: &events) else {
        hasEnded = true
        return false
      }
    }
    return true
  }

  private mutating func readRecord(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    guard let header = try lines.next() else { return false }
    tally.lines += 1
    guard let (length, digest) = declaration(in: header) else {
      // A truncated last line ends the file; any other invalid header is an error.
      if !header.isTerminated { return false }
      let found = lines.withBytes(of: header) { ReadingError.quote($0) }
      throw fault(header, found, "OVSDB CLUSTER, a length and a digest")
    }
    guard let line = try lines.next() else { return false }
    tally.lines += 1
    // The length counts the newline.
    guard line.isTerminated, line.count + 1 == length else {
      if line.count + 1 < length || !line.isTerminated, try lines.next() == nil { return false }
      throw fault(
        line, "a record of \(line.count + 1) bytes", "\(length) bytes, as declared in the previous line")
    }
    // So does the digest.
    let record = lines.withBytes(of: line) { $0.copied } + [UInt8(ascii: "\n")]
    guard SHA1.digits(of: record.span).elementsEqual(digest.utf8) else {
      throw fault(line, "a record with another SHA-1 digest", "the one declared in the previous line")
    }
    try append(line, &events)
    return true
  }

  private func declaration(in header: LineReader.Line) -> (length: Int, digest: String)? {
    lines.withBytes(of: header) { bytes in
      guard Self.recognizes(bytes) else { return nil }
      let words = bytes.extracting(Self.magic.utf8CodeUnitCount...).decoded.split(separator: " ")
      guard words.count == 2, let length = Int(words[0]) else { return nil }
      return (length, String(words[1]))
    }
  }

  private mutating func append(_ line: LineReader.Line, _ events: inout [TraceEvent]) throws(ReadingError) {
    let record: OVSDBRecord
    do {
      record = try lines.withBytes(of: line) { (bytes) throws(JSONError) in try scanner.scan(bytes) }
    } catch {
      tally.badLines += 1
      throw error.reading(file: lines.name, line: line.number)
    }
    let position = SourcePosition(file: file, line: UInt32(clamping: line.number))
    guard log == nil else { return interpret(record, position, &events) }
    guard let server = record.server else {
      throw fault(line, "no server_id", "this field in the first record")
    }
    if let cluster = record.cluster { names.put(server, into: cluster) }
    log = DurableLog(server: server, group: names.group(nil, of: server))
    log?.begin(position, &events)
    guard let index = record.previousIndex else { return }
    log?.note(snapshot: LogEntry(index: index, term: record.previousTerm), position, &events)
    if let servers = record.previousServers {
      log?.note(configuration: servers, at: index, position, &events)
    }
  }

  private mutating func interpret(
    _ record: OVSDBRecord, _ position: SourcePosition, _ events: inout [TraceEvent]
  ) {
    guard var log else { return }
    let countBefore = events.count
    if let index = record.index, let term = record.term {
      log.append(
        LogEntry(index: index, term: .known(term), payload: record.payload), position, &events)
      if let servers = record.servers { log.note(configuration: servers, at: index, position, &events) }
    } else if let leader = record.leader, let term = record.term {
      log.note(leader: leader, of: term, position, &events)
    } else if let term = record.term {
      log.note(term: term, votedFor: record.vote.map { .known($0) } ?? .unknown, position, &events)
    } else if let commit = record.commitIndex {
      log.note(commit: commit, position, &events)
    }
    if events.count == countBefore { tally.linesWithoutEvents += 1 }
    self.log = log
  }

  private mutating func fault(_ line: LineReader.Line, _ found: String, _ expected: String) -> ReadingError {
    tally.badLines += 1
    hasEnded = true
    return ReadingError(
      file: lines.name, line: line.number, kind: .malformed(found: found, expected: expected))
  }
}
