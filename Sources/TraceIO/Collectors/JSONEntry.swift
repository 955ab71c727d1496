/// A JSON value that is one record of a collector, or one line of a program that logs JSON.
///
/// | collector | record |
/// |---|---|
/// | Docker, Fluent Bit | `{"log":"…\n","stream":"stderr","time":"…"}` |
/// | `journalctl -o json` | `{"_HOSTNAME":"h1","MESSAGE":"…"}`, or with an array of bytes |
/// | logcli, Grafana | `{"labels":{"pod":"etcd-0"},"line":"…","timestamp":"…"}` |
/// | Elasticsearch | `{"_index":"logs","_source":{"message":"…"}}` |
/// | CloudWatch | `{"logStreamName":"etcd-0","timestamp":1,"message":"…"}` |
/// | CloudWatch Logs Insights | `[{"field":"@message","value":"…"}, …]` |
/// | Google Cloud | `{"textPayload":"…"}`, `{"jsonPayload":{…}}` |
struct JSONEntry {
  /// How sure it is that a collector made the value.
  enum Evidence: Comparable {
    /// It is a program's own line.
    case none
    /// It has a message and no key of a logger.
    case weak
    /// Its message is a whole log line.
    case likely
    case certain
  }

  private(set) var fields = EntryFields()
  /// The place of the object that is the program's own line if there is no text.
  private var body: Range<Int>
  private var isMarked = false
  private var hasLoggerKeys = false
  /// The offset of the best text, and its rank.
  private var textPlace: (offset: Int, rank: Int)?
  /// Whether the journal replaced the message by `null`.
  private(set) var lacksMessage = false

  /// Scans an object, or a row of CloudWatch Logs Insights.
  init(_ bytes: Span<UInt8>) throws(JSONError) {
    body = bytes.indices
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    if try scanner.kind(bytes) == .array {
      try scanRow(bytes, &scanner)
    } else {
      try scanObject(bytes, &scanner, level: .entry)
    }
    try scanner.end(bytes)
  }

  var evidence: Evidence {
    if isMarked || fields[.collectedText] != nil { return .certain }
    if hasLoggerKeys { return .none }
    if fields[.rawText] != nil, fields[.message] == nil { return .certain }
    guard let message = fields[.message] else { return .none }
    return Self.isWholeLine(message.span) ? .likely : .weak
  }

  /// The offset of the program's text in the scanned bytes.
  var offset: Int { ownText == nil ? body.lowerBound : textPlace?.offset ?? 0 }

  /// Whether the record's text ends with the newline that the program printed.
  var endsWithNewline: Bool { ownText?.last == 0x0a }

  /// Whether the record has the keys of Docker's `json-file` driver.
  var isOfDocker: Bool { fields[.rawText] != nil && fields[.stream] != nil }

  /// The program's line; an object that the collector has parsed is put on one line again.
  func entry(in bytes: Span<UInt8>, number: Int) -> LogEntry {
    if let text = ownText { return fields.entry(text, number: number) }
    let text = Self.compact(bytes.extracting(body))
    guard isMarked else {
      var entry = LogEntry(text: text, number: number)
      entry.origin.isDelimited = true
      return entry
    }
    return fields.entry(text, number: number)
  }

  private var ownText: [UInt8]? {
    if evidence == .none { return fields[.message].flatMap { Self.isWholeLine($0.span) ? $0 : nil } }
    if let text = fields[.collectedText] ?? fields[.rawText] { return text }
    return fields[.message].flatMap { !hasLoggerKeys || Self.isWholeLine($0.span) ? $0 : nil }
  }

  /// Whether a text has a logger's frame of its own: it is JSON, or has a date near its start.
  static func isWholeLine(_ text: Span<UInt8>) -> Bool {
    text.matches("{\"") || Timestamp.first(in: text, limit: 16)?.hasDate == true
  }

  /// Where an object is within the record.
  private enum Level {
    /// It may hold the text.
    case entry
    /// It only describes the source; the field is that of its key, as in `{"pod":{"name":"etcd-0"}}`.
    case description(ExportField?)
  }

  private mutating func scanObject(_ bytes: Span<UInt8>, _ scanner: inout JSONScanner, level: Level)
    throws(JSONError)
  {
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      var field = ExportField.named(bytes, key.range)
      let kind = try scanner.kind(bytes)
      if case .description(let parent) = level {
        if key.equals("name", in: bytes), parent?.role == .place || parent?.role == .container {
          field = parent
        }
        // Elasticsearch's `fields` has each value in an array.
        if field?.isText == true, parent?.role != .labels || kind != .array { field = nil }
      } else if field?.role == .logger {
        hasLoggerKeys = true
      } else if field?.role == .marker {
        isMarked = true
      }
      if kind == .object {
        try scanMember(field, bytes, &scanner, level: level)
      } else if let field, fields.wants(field) {
        try scanValue(field, bytes, &scanner)
      } else {
        try scanner.skipValue(bytes)
      }
    }
  }

  private mutating func scanMember(
    _ field: ExportField?, _ bytes: Span<UInt8>, _ scanner: inout JSONScanner, level: Level
  ) throws(JSONError) {
    guard case .entry = level, field?.role == .body else {
      return try scanObject(bytes, &scanner, level: .description(field))
    }
    let start = scanner.position
    isMarked = true
    try scanObject(bytes, &scanner, level: .entry)
    body = start..<scanner.position
  }

  private mutating func scanValue(_ field: ExportField, _ bytes: Span<UInt8>, _ scanner: inout JSONScanner)
    throws(JSONError)
  {
    let start = scanner.position
    switch try scanner.kind(bytes) {
    case .string: take(field, try scanner.string(bytes).utf8(in: bytes), at: start)
    case .number where !field.isText:
      take(field, bytes.extracting(try scanner.number(bytes)).array, at: start)
    case .array where field.role != .rawText:
      if let value = try Self.value(ofArray: bytes, &scanner) { take(field, value, at: start) }
    case .null:
      lacksMessage = lacksMessage || field.role == .collectedText
      try scanner.null(bytes)
    case .number, .array, .object, .boolean: try scanner.skipValue(bytes)
    }
  }

  private mutating func take(_ field: ExportField, _ value: [UInt8], at offset: Int) {
    fields.take(field, value)
    if field.isText, field.rank < textPlace?.rank ?? .max { textPlace = (offset, field.rank) }
  }

  /// The first string of an array, or the bytes that its numbers stand for.
  private static func value(ofArray bytes: Span<UInt8>, _ scanner: inout JSONScanner) throws(JSONError)
    -> [UInt8]?
  {
    var (string, octets): ([UInt8]?, [UInt8]) = (nil, [])
    try scanner.enterArray(bytes)
    while try scanner.nextElement(bytes) {
      switch try scanner.kind(bytes) {
      case .string where string == nil: string = try scanner.string(bytes).utf8(in: bytes)
      case .number: octets.append(UInt8(truncatingIfNeeded: bytes.decimal(try scanner.number(bytes)) ?? 0))
      case .string, .array, .object, .boolean, .null: try scanner.skipValue(bytes)
      }
    }
    return string ?? (octets.isEmpty ? nil : octets)
  }

  private mutating func scanRow(_ bytes: Span<UInt8>, _ scanner: inout JSONScanner) throws(JSONError) {
    try scanner.enterArray(bytes)
    while try scanner.nextElement(bytes) {
      var (field, value): (ExportField?, JSONString?) = (nil, nil)
      try scanner.enterObject(bytes)
      while let key = try scanner.nextKey(bytes) {
        if key.equals("field", in: bytes) {
          field = ExportField.named(bytes, try scanner.string(bytes).range)
        } else if key.equals("value", in: bytes), try scanner.kind(bytes) == .string {
          value = try scanner.string(bytes)
        } else {
          try scanner.skipValue(bytes)
        }
      }
      guard let field, let value else { continue }
      isMarked = true
      take(field, value.utf8(in: bytes), at: value.range.lowerBound)
    }
  }

  /// Removes the white space between the tokens of valid JSON.
  private static func compact(_ json: Span<UInt8>) -> [UInt8] {
    var text: [UInt8] = []
    text.reserveCapacity(json.count)
    var (isInString, isEscaped) = (false, false)
    for i in json.indices {
      let byte = json[i]
      if isInString || !byte.isWhiteSpace { text.append(byte) }
      if byte.is("\""), !isEscaped { isInString.toggle() }
      isEscaped = !isEscaped && byte.is("\\")
    }
    return text
  }
}
