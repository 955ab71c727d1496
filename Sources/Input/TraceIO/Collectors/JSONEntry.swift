import TraceEvents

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
/// | Splunk, Datadog, Graylog | `{"result":{"_raw":"…"}}`, `{"attributes":{"message":"…"}}`, `{"message":{"message":"…"}}` |
/// | OpenTelemetry | `{"body":{"stringValue":"…"},"attributes":[{"key":"…","value":{"stringValue":"…"}}]}` |
///
/// `ExportField` has the keys.
struct JSONEntry {
  /// How certain it is that a collector produced the value.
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
  /// The range of the object that is the program's own line if there is no text.
  private var body: Range<Int>
  /// The range of a program's own JSON line that a collector has parsed and stored in place of the text.
  private var parsedText: Range<Int>?
  /// Whether a key or the structure proves that a collector produced the value.
  private var isMarked = false
  /// Whether it has a key such as `level` or `msg`, which a program's own JSON logger writes.
  private var hasLoggerKeys = false
  /// The offset of the best text, and its rank.
  private var textPlace: (offset: Int, rank: Int)?
  /// Whether the journal replaced the message by `null`.
  private(set) var lacksMessage = false

  /// Scans an object, or a row of CloudWatch Logs Insights.
  ///
  /// - Parameter labels: what the document says about all records of a list.
  init(_ bytes: Span<UInt8>, labels: EntryFields = EntryFields()) throws(JSONError) {
    self.init(body: bytes.indices)
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    if try scanner.kind(bytes) == .array {
      try scanPairs(bytes, &scanner)
      isMarked = textPlace != nil || fields[.marker] != nil || fields[.time] != nil
    } else {
      try scanObject(bytes, &scanner)
    }
    try scanner.end(bytes)
    fields.take(labels, withText: false)
    if let parsedText, !hasLoggerKeys, fields.text == nil, fields[.place] != nil {
      body = parsedText
      isMarked = true
    }
  }

  /// Scans a row of a table, which is an array with one value per column.
  init(row bytes: Span<UInt8>, columns: [ExportField?]) throws(JSONError) {
    self.init(body: bytes.indices)
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    var columns = columns[...]
    try scanner.enterArray(bytes)
    while try scanner.nextElement(bytes) {
      if let field = columns.popFirst() ?? nil, try scanner.kind(bytes) != .null {
        try scanValue(field, bytes, &scanner)
      } else {
        try scanner.skipValue(bytes)
      }
    }
    isMarked = textPlace != nil
  }

  private init(body: Range<Int>) { self.body = body }

  var evidence: Evidence {
    if isMarked || fields[.collectedText] != nil { return .certain }
    if hasLoggerKeys || fields[.term] != nil { return .none }
    if fields[.rawText] != nil, fields[.message] == nil { return .certain }
    guard let message = fields[.message] else { return .none }
    let isFromContainer = fields[.place] != nil && fields[.container] != nil
    return isFromContainer || Self.isWholeLine(message.span) ? .likely : .weak
  }

  /// The offset of the program's text in the scanned bytes.
  var offset: Int { ownText == nil ? body.lowerBound : textPlace?.offset ?? 0 }

  /// Whether the record's text ends with the newline that the program printed.
  var endsWithNewline: Bool { ownText?.last == 0x0a }

  /// Whether the record has the keys of Docker's `json-file` driver.
  var isFromDocker: Bool { fields[.rawText] != nil && fields[.stream] != nil }

  /// The program's line; an object that the collector has parsed is put on one line again.
  func entry(in bytes: Span<UInt8>, number: Int) -> CollectedEntry {
    if let text = ownText { return fields.entry(text, number: number) }
    let text = Self.compact(bytes.extracting(body))
    guard isMarked else {
      var entry = CollectedEntry(text: text, number: number)
      entry.origin.isDelimited = true
      return entry
    }
    return fields.entry(text, number: number)
  }

  /// The field that holds the program's line; nil if the object in `body` is itself that line.
  private var ownText: [UInt8]? {
    if evidence == .none { return fields[.message].flatMap { Self.isWholeLine($0.span) ? $0 : nil } }
    if let text = fields[.collectedText] ?? fields[.rawText] { return text }
    return fields[.message].flatMap { !hasLoggerKeys || Self.isWholeLine($0.span) ? $0 : nil }
  }

  /// Whether a text is a whole log line and not a bare message: it is JSON, or has a date near its start.
  static func isWholeLine(_ text: Span<UInt8>) -> Bool {
    text.matches("{\"") || Timestamp.first(in: text, limit: 16)?.hasDate == true
  }

  /// Scans an object that may hold the text.
  private mutating func scanObject(_ bytes: Span<UInt8>, _ scanner: inout JSONScanner) throws(JSONError) {
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      let field = ExportField.named(bytes, key.range)
      let kind = try scanner.kind(bytes)
      if field?.role == .logger { hasLoggerKeys = true }
      if field?.role == .marker { isMarked = true }
      if kind == .object {
        try scanMember(field, key: key.range, bytes, &scanner)
      } else if kind == .array, field?.role == .nested, bytes.matches("attributes", at: key.range.lowerBound)
      {
        try scanPairs(bytes, &scanner)
      } else if let field, fields.wants(field) {
        try scanValue(field, bytes, &scanner)
      } else {
        try scanner.skipValue(bytes)
      }
    }
  }

  /// Scans an object within the record: the actual entry, the program's parsed line, or labels.
  private mutating func scanMember(
    _ field: ExportField?, key: Range<Int>, _ bytes: Span<UInt8>, _ scanner: inout JSONScanner
  ) throws(JSONError) {
    let start = scanner.position
    if field?.role == .body {
      isMarked = true
      try scanObject(bytes, &scanner)
      body = start..<scanner.position
      return
    }
    // OpenTelemetry's `body` only states the type of its value.
    let holdsText = field?.isText == true && !bytes.matches("body\"", at: key.lowerBound)
    guard holdsText || field?.role == .nested else {
      var path = bytes.extracting(key).copied
      return try scanLabels(bytes, &scanner, path: &path, mayHaveText: field?.role == .labels)
    }
    var inner = JSONEntry(body: start..<start)
    try inner.scanObject(bytes, &scanner)
    fields.take(inner.fields, withText: inner.isRecord)
    if inner.isRecord {
      isMarked = true
      textPlace = inner.textPlace
      body = inner.body.isEmpty ? start..<scanner.position : inner.body
    } else if holdsText, inner.hasLoggerKeys {
      parsedText = start..<scanner.position
    }
  }

  /// Whether a nested object is a collector's record, and not a value that a program has logged.
  private var isRecord: Bool {
    guard fields.text != nil else { return false }
    if isMarked || fields[.collectedText] != nil { return true }
    return !hasLoggerKeys && fields[.time] != nil && (fields[.place] != nil || evidence >= .likely)
  }

  /// Scans an object that describes the source, by the dotted paths of its values, such as `kubernetes.pod.name`.
  ///
  /// - Parameter mayHaveText: whether it may be Elasticsearch's `fields`, which has the text and every other value in an array.
  private mutating func scanLabels(
    _ bytes: Span<UInt8>, _ scanner: inout JSONScanner, path: inout [UInt8], mayHaveText: Bool = false
  ) throws(JSONError) {
    let length = path.count
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      path.append(UInt8(ascii: "."))
      bytes.extracting(key.range).withUnsafeBufferPointer { path += $0 }
      defer { path.removeLast(path.count - length) }
      let kind = try scanner.kind(bytes)
      if kind == .object {
        try scanLabels(bytes, &scanner, path: &path)
        continue
      }
      let field =
        mayHaveText && kind == .array
        ? ExportField.named(bytes, key.range) : ExportField.named(path.span, path.indices)
      if let field, fields.wants(field) {
        try scanValue(field, bytes, &scanner)
      } else {
        try scanner.skipValue(bytes)
      }
    }
  }

  private mutating func scanValue(_ field: ExportField, _ bytes: Span<UInt8>, _ scanner: inout JSONScanner)
    throws(JSONError)
  {
    let start = scanner.position
    switch try scanner.kind(bytes) {
    case .string: take(field, try scanner.string(bytes).utf8(in: bytes), at: start)
    case .number where !field.isText:
      take(field, bytes.extracting(try scanner.number(bytes)).copied, at: start)
    case .array where field.role == .tags:
      try scanner.enterArray(bytes)
      while try scanner.nextElement(bytes) { try scanValue(field, bytes, &scanner) }
    case .array where field.role != .rawText:
      if let value = try Self.value(ofArray: bytes, &scanner) { take(field, value, at: start) }
    case .null:
      // Rank 0 is the journal's `MESSAGE`.
      lacksMessage = lacksMessage || field.rank == 0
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
    var string: [UInt8]? = nil
    var octets: [UInt8] = []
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

  /// Scans CloudWatch's `[{"field":"…","value":"…"}]` or OpenTelemetry's `[{"key":"…","value":{"stringValue":"…"}}]`.
  private mutating func scanPairs(_ bytes: Span<UInt8>, _ scanner: inout JSONScanner) throws(JSONError) {
    try scanner.enterArray(bytes)
    while try scanner.nextElement(bytes) {
      var pair: (field: ExportField?, value: JSONString?) = (nil, nil)
      try Self.scanPair(bytes, &scanner, into: &pair)
      guard let field = pair.field, let value = pair.value else { continue }
      take(field, value.utf8(in: bytes), at: value.range.lowerBound)
    }
  }

  private static func scanPair(
    _ bytes: Span<UInt8>, _ scanner: inout JSONScanner,
    into pair: inout (field: ExportField?, value: JSONString?)
  ) throws(JSONError) {
    guard try scanner.kind(bytes) == .object else { return try scanner.skipValue(bytes) }
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      let isString = try scanner.kind(bytes) == .string
      if isString, key.equals("field", in: bytes) || key.equals("key", in: bytes) {
        pair.field = ExportField.named(bytes, try scanner.string(bytes).range)
      } else if isString, key.equals("value", in: bytes) || key.equals("stringValue", in: bytes) {
        pair.value = try scanner.string(bytes)
      } else if key.equals("value", in: bytes) {
        try scanPair(bytes, &scanner, into: &pair)
      } else {
        try scanner.skipValue(bytes)
      }
    }
  }

  /// Removes the white space between the tokens of valid JSON.
  private static func compact(_ json: Span<UInt8>) -> [UInt8] {
    var text: [UInt8] = []
    text.reserveCapacity(json.count)
    var isInString = false
    var isEscaped = false
    for i in json.indices {
      let byte = json[i]
      if isInString || !byte.isWhiteSpace { text.append(byte) }
      if byte.is("\""), !isEscaped { isInString.toggle() }
      isEscaped = !isEscaped && byte.is("\\")
    }
    return text
  }
}
