/// Streams the records of JSON documents of any size and layout, holding one record at a time.
///
/// | export | where the records are |
/// |---|---|
/// | Grafana, Google Cloud, an array of events | `[…]` |
/// | Elasticsearch | `{"hits":{"hits":[…]}}` |
/// | CloudWatch | `{"events":[…]}`, `{"results":[…]}` |
/// | Loki | `{"data":{"result":[{"stream":{…},"values":[["1700000000000000000","…"], …]}]}}` |
/// | `journalctl -o json-pretty`, `jq .` | one object after another |
///
/// Several documents may follow each other, as the pages of a query do.
final class JSONDocumentEntries: EntryReader {
  /// What an object outside of any array is.
  enum Layout { case envelopes, records }

  private enum Container { case object, list, pairs }

  /// The keys whose values lead to records.
  private static let containers = ByteKeyTable<Container>(
    ["data", "hits", "response", "rawResponse"].map { ($0, .object) }
      + ["events", "logEvents", "results", "result", "streams", "entries", "logs"].map { ($0, .list) }
      + [("values", .pairs)])

  private var window: ByteWindow
  private let layout: Layout
  private let unwrapping: Unwrapping
  private var open: [Container] = []
  /// The labels of the current stream of Loki, and its number.
  private var labels: LineOrigin?
  private var stream: Int32 = 0
  /// The strongest evidence so far that the records are a collector's.
  private(set) var evidence = JSONEntry.Evidence.none

  init(_ input: LineReader, layout: Layout, unwrapping: Unwrapping) {
    window = ByteWindow(input)
    self.layout = layout
    self.unwrapping = unwrapping
  }

  func next() throws(ReadingError) -> LogEntry? {
    while let byte = try window.peekAfterWhiteSpace() {
      if byte.is(",") {
        window.advance(by: 1)
      } else if let container = open.last, byte.is(container == .object ? "}" : "]") {
        window.advance(by: 1)
        open.removeLast()
        if container == .object { labels = nil }
      } else if open.last == .object {
        try enterMember(beginningWith: byte)
      } else if let container = try container(beginningWith: byte) {
        try enter(container)
      } else if let entry = try record(beginningWith: byte) {
        return entry
      }
    }
    guard open.isEmpty else { throw truncation }
    return nil
  }

  private var truncation: ReadingError {
    window.failure("the end of the file", expected: "the rest of the JSON export; it is truncated")
  }

  private func unexpected(_ expected: String) -> ReadingError {
    window.failure(window.withBytes { ReadingError.quote($0.extracting(first: 20)) }, expected: expected)
  }

  private func enter(_ container: Container) throws(ReadingError) {
    guard open.count < JSONScanner.depthMaximum else {
      throw unexpected(JSONError.Expectation.depth.rawValue)
    }
    window.advance(by: 1)
    open.append(container)
    if container == .pairs { stream &+= 1 }
  }

  /// Consumes a key, and enters its value or skips it.
  private func enterMember(beginningWith byte: UInt8) throws(ReadingError) {
    guard byte.is("\"") else { throw unexpected(JSONError.Expectation.keyOrEnd.rawValue) }
    let length = try lengthOfValue()
    let (container, isLabels) = window.withBytes {
      (Self.containers.value($0, 1..<length - 1), $0.matches("\"stream\""))
    }
    window.advance(by: length)
    guard let colon = try window.peekAfterWhiteSpace() else { throw truncation }
    guard colon.is(":") else { throw unexpected(JSONError.Expectation.colon.rawValue) }
    window.advance(by: 1)
    guard let first = try window.peekAfterWhiteSpace() else { throw truncation }
    if let container, first.is("[") { return try enter(container == .pairs ? .pairs : .list) }
    if container == .object, first.is("{") { return try enter(.object) }
    let value = try lengthOfValue()
    if isLabels { labels = window.withBytes { try? JSONEntry($0.extracting(first: value)) }?.fields.origin }
    window.advance(by: value)
  }

  /// What the next value is if it holds records; nil if it is a record itself.
  private func container(beginningWith byte: UInt8) throws(ReadingError) -> Container? {
    guard byte.is("{") || byte.is("[") else { return nil }
    if open.isEmpty { return byte.is("[") ? .list : layout == .envelopes ? .object : nil }
    guard open.last == .list else { return nil }
    _ = try window.reach(256)
    return window.withBytes { bytes in
      var scanner = JSONScanner(position: byte.is("[") ? 1 : 0, toleratesInvalidUTF8: true)
      guard (try? scanner.enterObject(bytes)) != nil, let key = try? scanner.nextKey(bytes) else {
        return byte.is("[") ? .list : nil
      }
      if byte.is("[") {
        return key.equals("field", in: bytes) || key.equals("value", in: bytes) ? nil : .list
      }
      let kind = try? scanner.kind(bytes)
      let isStream = key.equals("stream", in: bytes) && kind == .object
      return isStream || key.equals("events", in: bytes) && kind == .array ? .object : nil
    }
  }

  /// Consumes a value; nil if it is a number or a literal.
  private func record(beginningWith byte: UInt8) throws(ReadingError) -> LogEntry? {
    if open.isEmpty, !byte.is("{") { throw unexpected("another JSON document, or the end of the file") }
    let length = try lengthOfValue()
    defer { window.advance(by: length) }
    do throws(JSONError) {
      return try window.withBytes { (bytes) throws(JSONError) in
        try entry(of: bytes.extracting(first: length))
      }
    } catch {
      let line = window.line(at: min(error.offset, length))
      window.withBytes { unwrapping.unread.consider($0.extracting(first: length), .unparsed, line: line) }
      return LogEntry(
        number: unwrapping.number(ofEntryIn: line), fault: error.reading(file: window.name, line: line))
    }
  }

  private func entry(of bytes: Span<UInt8>) throws(JSONError) -> LogEntry? {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    let kind = try scanner.kind(bytes)
    if kind == .string {
      return LogEntry(text: try scanner.string(bytes).utf8(in: bytes), number: number(at: 0))
    }
    if kind == .array, open.last == .pairs { return try pair(bytes) }
    guard kind == .object || kind == .array else { return nil }
    let record = try JSONEntry(bytes)
    evidence = max(evidence, record.evidence)
    var entry = record.entry(in: bytes, number: number(at: record.offset))
    if record.lacksMessage { entry.fault = LogEntry.Fault(.omittedJournalMessage) }
    return entry
  }

  /// Loki's record: a time, a line and optionally metadata.
  private func pair(_ bytes: Span<UInt8>) throws(JSONError) -> LogEntry {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    try scanner.enterArray(bytes)
    _ = try scanner.nextElement(bytes)
    let start = try scanner.kind(bytes) == .string ? scanner.position + 1 : scanner.position
    try scanner.skipValue(bytes)
    _ = try scanner.nextElement(bytes)
    let text = try scanner.string(bytes)
    var origin = labels ?? LineOrigin()
    origin.time = Timestamp.read(bytes, at: start)?.nanoseconds
    origin.isDelimited = true
    evidence = .certain
    return LogEntry(
      text: text.utf8(in: bytes), number: number(at: text.range.lowerBound), origin: origin, stream: stream)
  }

  private func number(at offset: Int) -> Int { unwrapping.number(ofEntryIn: window.line(at: offset)) }

  /// The length of the next value, found by matching brackets and quotation marks.
  private func lengthOfValue() throws(ReadingError) -> Int {
    var extent = ValueExtent()
    guard let length = try window.measure({ extent.end(in: $0, from: $1) }) else {
      let line = window.line
      window.withBytes { unwrapping.unread.consider($0, .truncated, line: line) }
      throw truncation
    }
    guard length > 0 else { throw unexpected(JSONError.Expectation.value.rawValue) }
    return length
  }
}

/// Finds the end of a JSON value whose bytes arrive in pieces, without validating it.
private struct ValueExtent {
  private var depth = 0
  private var isInString = false
  private var isEscaped = false

  mutating func end(in bytes: Span<UInt8>, from start: Int) -> Int? {
    var i = start
    while i < bytes.count {
      let byte = bytes[i]
      i += 1
      if isEscaped {
        isEscaped = false
      } else if isInString {
        isEscaped = byte == 0x5c
        isInString = byte != 0x22
        if !isInString, depth == 0 { return i }
      } else if byte == 0x22 {
        isInString = true
      } else if byte.is("{") || byte.is("[") {
        depth += 1
      } else if byte.is("}") || byte.is("]") {
        depth -= 1
        if depth <= 0 { return depth == 0 ? i : i - 1 }
      } else if depth == 0, byte.is(",") || byte.isWhiteSpace {
        return i - 1
      }
    }
    return nil
  }
}
