package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads a dump of an etcd server's write-ahead log, with one JSON object per record.
///
/// `rec` is `metadata`, `state`, `entry` or `snapshot`, with the fields of that record. IDs are hexadecimal, and an entry's
/// content is given as the first ten digits of its SHA-1.
package struct EtcdWALDumpReader: TraceReader {
  private enum Key { case record, node, term, vote, commit, index, digest }
  private enum Kind { case metadata, state, entry, snapshot }

  package let dialect = SourceDialect.durable(.onApply)
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let file: FileID
  private var interpreter: EtcdWALInterpreter
  private static let keys = ByteKeyTable<Key>([
    "rec": .record, "node": .node, "term": .term, "vote": .vote, "commit": .commit, "index": .index,
    "sha1": .digest,
  ])
  private static let kinds = ByteKeyTable<Kind>([
    "metadata": .metadata, "state": .state, "entry": .entry, "snapshot": .snapshot,
  ])

  /// Reads the records of a file; `names` is shared by the readers of one input.
  package init(_ lines: LineReader, symbols: TraceSymbols, names: ServerAliases? = nil) {
    self.lines = lines
    file = symbols.file(lines.name)
    interpreter = EtcdWALInterpreter(symbols: symbols, names: names)
  }

  /// Whether the first line is a metadata record.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    let end = prefix.offset(of: "\n") ?? prefix.count
    guard let record = try? scan(prefix.extracting(0..<end)), case .metadata = record else { return false }
    return true
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    for _ in 0..<256 {
      guard let line = try lines.next() else { return false }
      tally.lines += 1
      guard let record = try record(line) else {
        tally.linesWithoutEvents += 1
        continue
      }
      let position = SourcePosition(file: file, line: UInt32(clamping: line.number))
      guard interpreter.interpret(record, position, &events) else {
        tally.badLines += 1
        throw ReadingError(
          file: lines.name, line: line.number,
          kind: .malformed(
            found: "no metadata", expected: "an initial metadata record that identifies the server"))
      }
    }
    return true
  }

  private mutating func record(_ line: LineReader.Line) throws(ReadingError) -> EtcdWALRecord? {
    do {
      return try lines.withBytes(of: line) { (bytes) throws(JSONError) in try Self.scan(bytes) }
    } catch {
      tally.badLines += 1
      throw error.reading(file: lines.name, line: line.number)
    }
  }

  private static func scan(_ bytes: Span<UInt8>) throws(JSONError) -> EtcdWALRecord? {
    var json = JSONScanner()
    guard json.skipWhiteSpace(bytes) == UInt8(ascii: "{") else { return nil }
    var kind: Kind?
    var (node, vote): (UInt64?, UInt64?)
    var (term, index, commit): (UInt64?, UInt64?, UInt64?)
    var digest: PayloadHash?
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.value(bytes, key) {
      case .record: kind = kinds.value(bytes, try json.string(bytes))
      case .node: node = try id(&json, bytes)
      case .vote: vote = try id(&json, bytes)
      case .term: term = try json.unsignedInteger(bytes)
      case .index: index = try json.unsignedInteger(bytes)
      case .commit: commit = try json.unsignedInteger(bytes)
      case .digest: digest = PayloadHash(of: bytes.extracting(try json.string(bytes).range))
      case nil: try json.skipValue(bytes)
      }
    }
    try json.end(bytes)
    switch (kind, node, term, index) {
    case (.metadata, let node?, _, _): return .metadata(node: node)
    case (.state, _, let term?, _):
      guard let vote, let commit else { return nil }
      return .state(term: Term(term), vote: vote, commit: LogIndex(commit))
    case (.entry, _, let term?, let index?):
      guard let digest else { return nil }
      return .entry(index: LogIndex(index), term: Term(term), payload: digest)
    case (.snapshot, _, let term?, let index?): return .snapshot(index: LogIndex(index), term: Term(term))
    default: return nil
    }
  }

  private static func id(_ json: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError) -> UInt64? {
    let text = try json.string(bytes)
    return UInt64(bytes.extracting(text.range).decoded, radix: 16)
  }
}
