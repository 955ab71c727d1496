import TraceEvents

/// Streams the records of JSON documents of any size and layout, holding one record at a time.
///
/// | export | where the records are |
/// |---|---|
/// | Grafana, Google Cloud, an array of events | `[…]` |
/// | Elasticsearch | `{"hits":{"hits":[…]}}` |
/// | CloudWatch | `{"events":[…]}`, `{"results":[…]}` |
/// | Loki | `{"data":{"result":[{"stream":{…},"values":[["1700000000000000000","…"], …]}]}}` |
/// | Datadog, Graylog | `{"data":[…]}`, `{"messages":[…]}` |
/// | OpenTelemetry | `{"resourceLogs":[{"resource":{…},"scopeLogs":[{"logRecords":[…]}]}]}` |
/// | Azure, Splunk | `{"tables":[{"columns":[…],"rows":[[…], …]}]}`, `{"fields":[…],"rows":[[…], …]}` |
/// | `journalctl -o json-pretty`, `jq .` | one object after another |
///
/// Several documents may follow each other, as the pages of a query do.
final class JSONDocumentEntries: EntryReader {
  /// Whether the top-level objects are envelopes, which contain arrays of records, or are records themselves.
  enum Layout { case envelopes, records }

  private enum Container {
    case object
    /// An array of records.
    case list
    /// An array of objects that hold records and their labels.
    case groups
    /// An array of Loki's records.
    case pairs
    /// An array of a table's rows.
    case rows
  }

  /// What a member of an envelope is.
  private enum Member {
    case container(Container)
    case labels, columns
  }

  /// The keys whose values lead to records or describe them.
  private static let members = ByteKeyTable<Member>(
    [
      (["data", "hits", "response", "rawResponse"], Member.container(.object)),
      (["events", "logEvents", "results", "result", "streams", "entries", "logs"], .container(.list)),
      (["messages", "logRecords", "trace", "steps"], .container(.list)),
      (["resourceLogs", "scopeLogs", "tables"], .container(.groups)),
      (["values"], .container(.pairs)),
      (["rows"], .container(.rows)),
      (["stream", "resource"], .labels),
      (["columns", "fields"], .columns),
    ].flatMap { (keys: [String], member: Member) in keys.map { ($0, member) } })

  private var window: ByteWindow
  private var unreadTitleLength: Int
  private let layout: Layout
  private let unwrapping: Unwrapping
  private var open: [Container] = []
  /// What the envelope says about the following records, and the number of open containers where it does so.
  private var labels = (fields: EntryFields(), depth: 0)
  /// The columns of the current table.
  private var columns: [ExportField?] = []
  /// The number of the current stream of Loki.
  private var stream: Int32 = 0
  /// The strongest evidence so far that the records are a collector's.
  private(set) var evidence = JSONEntry.Evidence.none

  init(_ input: LineReader, layout: Layout, titleLength: Int = 0, unwrapping: Unwrapping) {
    unreadTitleLength = titleLength
    window = ByteWindow(input)
    self.layout = layout
    self.unwrapping = unwrapping
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    if unreadTitleLength > 0, try window.reach(unreadTitleLength) { window.advance(by: unreadTitleLength) }
    unreadTitleLength = 0
    while let byte = try window.peekAfterWhiteSpace() {
      if byte.is(",") {
        window.advance(by: 1)
      } else if let container = open.last, byte.is(container == .object ? "}" : "]") {
        window.advance(by: 1)
        open.removeLast()
        if open.count < labels.depth { labels = (EntryFields(), 0) }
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
    let (member, field) = window.withBytes {
      (Self.members.value($0, 1..<length - 1), ExportField.named($0, 1..<length - 1))
    }
    window.advance(by: length)
    guard let colon = try window.peekAfterWhiteSpace() else { throw truncation }
    guard colon.is(":") else { throw unexpected(JSONError.Expectation.colon.rawValue) }
    window.advance(by: 1)
    guard let first = try window.peekAfterWhiteSpace() else { throw truncation }
    if case .container(let container) = member {
      let isTable = columns.contains { $0?.isText == true }
      if first.is("["), container != .rows || isTable {
        return try enter(container == .object ? .list : container)
      }
      if container == .object, first.is("{") { return try enter(.object) }
    }
    let value = try lengthOfValue()
    window.withBytes { describeRecords(member, field, by: $0.extracting(first: value)) }
    window.advance(by: value)
  }

  /// Keeps what a member of an envelope says about the records after it, such as CloudWatch's `logGroup`.
  private func describeRecords(_ member: Member?, _ field: ExportField?, by value: Span<UInt8>) {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    if case .columns = member {
      columns = (try? Self.columns(value)) ?? []
    } else if case .labels = member, let record = try? JSONEntry(value) {
      labels = (record.fields, open.count)
    } else if let field, field.isName, value.byte(0).is("\""), let name = try? scanner.string(value) {
      labels.fields.take(field, name.utf8(in: value))
      labels.depth = open.count
    }
  }

  /// The fields of `["title", …]` or `[{"name":"title"}, …]`.
  private static func columns(_ bytes: Span<UInt8>) throws(JSONError) -> [ExportField?] {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    var columns = [ExportField?]()
    try scanner.enterArray(bytes)
    while try scanner.nextElement(bytes) {
      var title: JSONString?
      if try scanner.kind(bytes) == .string {
        title = try scanner.string(bytes)
      } else {
        try scanner.enterObject(bytes)
        while let key = try scanner.nextKey(bytes) {
          if key.equals("name", in: bytes) {
            title = try scanner.string(bytes)
          } else {
            try scanner.skipValue(bytes)
          }
        }
      }
      columns.append(ExportField.titled(title?.utf8(in: bytes) ?? []))
    }
    return columns
  }

  /// What the next value is if it holds records; nil if it is a record itself.
  private func container(beginningWith byte: UInt8) throws(ReadingError) -> Container? {
    guard byte.is("{") || byte.is("[") else { return nil }
    if open.isEmpty { return byte.is("[") ? .list : layout == .envelopes ? .object : nil }
    if open.last == .groups, byte.is("{") { return .object }
    guard open.last == .list else { return nil }
    // The first key decides: CloudWatch's `[{"field":…}]` is one record; Loki's `{"stream":{…}}` has many.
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
  private func record(beginningWith byte: UInt8) throws(ReadingError) -> CollectedEntry? {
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
      return CollectedEntry(
        number: unwrapping.number(ofEntryIn: line), fault: error.reading(file: window.name, line: line))
    }
  }

  private func entry(of bytes: Span<UInt8>) throws(JSONError) -> CollectedEntry? {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    let kind = try scanner.kind(bytes)
    if kind == .string {
      return CollectedEntry(text: try scanner.string(bytes).utf8(in: bytes), number: number(at: 0))
    }
    if kind == .array, open.last == .pairs { return try pair(bytes) }
    guard kind == .object || kind == .array else { return nil }
    let isRow = kind == .array && open.last == .rows
    let record = try isRow ? JSONEntry(row: bytes, columns: columns) : JSONEntry(bytes, labels: labels.fields)
    evidence = max(evidence, record.evidence)
    var entry = record.entry(in: bytes, number: number(at: record.offset))
    if record.lacksMessage { entry.fault = CollectedEntry.Fault(.omittedJournalMessage) }
    return entry
  }

  /// Loki's record: a time, a line and optionally metadata.
  private func pair(_ bytes: Span<UInt8>) throws(JSONError) -> CollectedEntry {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    try scanner.enterArray(bytes)
    _ = try scanner.nextElement(bytes)
    let start = try scanner.kind(bytes) == .string ? scanner.position + 1 : scanner.position
    try scanner.skipValue(bytes)
    _ = try scanner.nextElement(bytes)
    let text = try scanner.string(bytes)
    var origin = labels.fields.origin
    origin.time = Timestamp.read(bytes, at: start)?.nanoseconds
    origin.isDelimited = true
    evidence = .certain
    return CollectedEntry(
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
