/// A JSON or logfmt line, split into keys and values.
struct KeyedLine {
  private static let messageKeys = [
    "msg", "message", "@message", "M", "@m", "MESSAGE", "short_message", "text", "event", "body",
    "fields.message", "log",
  ]
  static let timeKeys = [
    "ts", "time", "timestamp", "@timestamp", "t", "T", "@t", "datetime", "date", "asctime", "created",
    "timeMillis",
  ]

  /// The values as a mapping's templates see them: strings are decoded and everything else is verbatim.
  ///
  /// A nested key is listed by its path, such as `raft.term`. The enclosing object is listed too.
  private(set) var pairs: [(key: String, value: [UInt8])] = []

  init(pairs: [(key: String, value: [UInt8])]) { self.pairs = pairs }

  /// Parses a JSON object; nil if the line is not one.
  init?(json line: Span<UInt8>) {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    do throws(JSONError) {
      try addObject(&scanner, line, path: "")
      try scanner.end(line)
    } catch {
      return nil
    }
  }

  private mutating func addObject(
    _ scanner: inout JSONScanner, _ line: Span<UInt8>, path: String
  ) throws(JSONError) {
    try scanner.enterObject(line)
    while let key = try scanner.nextKey(line) {
      let name = path + key.text(in: line)
      switch try scanner.kind(line) {
      case .string: pairs.append((name, try scanner.string(line).utf8(in: line)))
      case .object:
        let start = scanner.position
        let place = pairs.count
        try addObject(&scanner, line, path: name + ".")
        pairs.insert((name, line.extracting(start..<scanner.position).copied), at: place)
      case .array, .number, .boolean, .null:
        let start = scanner.position
        try scanner.skipValue(line)
        pairs.append((name, line.extracting(start..<scanner.position).copied))
      }
    }
  }

  /// The objects in a JSON array.
  static func elements(of array: Span<UInt8>) throws(JSONError) -> [KeyedLine] {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    var elements: [KeyedLine] = []
    try scanner.enterArray(array)
    while try scanner.nextElement(array) {
      let start = scanner.position
      try scanner.skipValue(array)
      if let element = KeyedLine(json: array.extracting(start..<scanner.position)) {
        elements.append(element)
      }
    }
    return elements
  }

  /// Parses a line that consists only of two or more `key=value` pairs; nil otherwise.
  init?(logfmt line: [UInt8]) {
    var position = 0
    while position < line.count {
      let start = position
      while position < line.count, line[position].isWordByte || line[position].isJoint { position += 1 }
      guard position > start, position < line.count, line[position] == UInt8(ascii: "=") else { return nil }
      let key = String(decoding: line[start..<position], as: UTF8.self)
      position += 1
      pairs.append((key, Self.value(line, &position)))
      while position < line.count, line[position] == UInt8(ascii: " ") { position += 1 }
    }
    guard pairs.count > 1 else { return nil }
  }

  private static func value(_ line: [UInt8], _ position: inout Int) -> [UInt8] {
    if line.span.byte(position).is("["), case let end = PrintedValue.end(ofPartAt: position, in: line[...]),
      line[end - 1].is("]"), line.span.byte(end) <= 0x20
    {
      defer { position = end }
      return Array(line[position..<end])
    }
    var value: [UInt8] = []
    let isQuoted = position < line.count && line[position] == UInt8(ascii: "\"")
    if isQuoted { position += 1 }
    while position < line.count, line[position] != UInt8(ascii: isQuoted ? "\"" : " ") {
      if isQuoted, line[position] == UInt8(ascii: "\\"), position + 1 < line.count { position += 1 }
      value.append(line[position])
      position += 1
    }
    if isQuoted { position += 1 }
    return value
  }

  func value(of key: String) -> [UInt8]? { pairs.first { $0.key == key }?.value }

  /// The key that holds the message, if the line has one of the usual ones.
  var messageKey: String? { Self.messageKeys.first { value(of: $0) != nil } }
}
