/// Scans one line of the native format; the caller adds the file and the line to its errors.
struct NativeScanner {
  private var json = JSONScanner()

  var position: Int { json.position }

  init(position: Int = 0) { json = JSONScanner(position: position) }

  /// The next key of an object; at the object's end, consumes `}` and returns nil.
  @inline(__always)
  mutating func nextKey<Key>(
    _ keys: NativeVocabulary<Key>, seen: inout KeySet<Key>, _ line: Span<UInt8>
  ) throws(ReadingError) -> Key? {
    var trial = json
    guard let number = trial.knownKey(in: keys.numbers, line), case let key = keys.values[number],
      seen.insert(key)
    else {
      return try unusualKey(keys, seen: &seen, line)
    }
    json = trial
    return key
  }

  @inline(never)
  private mutating func unusualKey<Key>(
    _ keys: NativeVocabulary<Key>, seen: inout KeySet<Key>, _ line: Span<UInt8>
  ) throws(ReadingError) -> Key? {
    guard let word = try scan(line, { json, line throws(JSONError) in try json.nextKey(line) }) else {
      return nil
    }
    let key = try keys.value(line, word)
    guard seen.insert(key) else {
      throw Self.malformed(
        "the key \"\(key.name)\" a second time", expected: "each key once", column: word.range.lowerBound)
    }
    return key
  }

  mutating func enterObject(_ line: Span<UInt8>) throws(ReadingError) {
    try scan(line) { json, line throws(JSONError) in try json.enterObject(line) }
  }

  /// Skips white space, and returns whether an object follows.
  mutating func isAtObject(_ line: Span<UInt8>) -> Bool { json.skipWhiteSpace(line).is("{") }

  mutating func enterArray(_ line: Span<UInt8>) throws(ReadingError) {
    try scan(line) { json, line throws(JSONError) in try json.enterArray(line) }
  }

  mutating func nextElement(_ line: Span<UInt8>) throws(ReadingError) -> Bool {
    try scan(line) { json, line throws(JSONError) in try json.nextElement(line) }
  }

  /// The next key of an object whose keys are names, such as a clock's.
  mutating func nextName(_ line: Span<UInt8>) throws(ReadingError) -> JSONString? {
    try scan(line) { json, line throws(JSONError) in try json.nextKey(line) }
  }

  mutating func end(_ line: Span<UInt8>) throws(ReadingError) {
    try scan(line) { json, line throws(JSONError) in try json.end(line) }
  }

  mutating func skipValue(_ line: Span<UInt8>) throws(ReadingError) {
    try scan(line) { json, line throws(JSONError) in try json.skipValue(line) }
  }

  mutating func number(_ line: Span<UInt8>) throws(ReadingError) -> UInt64 {
    let start = json
    do throws(JSONError) {
      return try json.unsignedInteger(line)
    } catch {
      json = start
      guard let number = wholeDecimal(line) else { throw Self.explained(error) }
      return number
    }
  }

  /// Consumes a whole number that is written like a double, such as `3.0` or `1.2E7`, or in quotes as by protobuf.
  @inline(never)
  private mutating func wholeDecimal(_ line: Span<UInt8>) -> UInt64? {
    let isQuoted = json.skipWhiteSpace(line).is("\"")
    guard let token = isQuoted ? try? json.string(line).range : try? json.number(line) else { return nil }
    return DecimalNumber(line.extracting(token))?.wholeValue
  }

  mutating func index(_ line: Span<UInt8>) throws(ReadingError) -> LogIndex { LogIndex(try number(line)) }

  mutating func term(_ line: Span<UInt8>) throws(ReadingError) -> Term { Term(try number(line)) }

  mutating func boolean(_ line: Span<UInt8>) throws(ReadingError) -> Bool {
    try scan(line) { json, line throws(JSONError) in try json.boolean(line) }
  }

  mutating func string(_ line: Span<UInt8>) throws(ReadingError) -> JSONString {
    try scan(line) { json, line throws(JSONError) in try json.string(line) }
  }

  /// Consumes `null`; returns false and consumes nothing if another value follows.
  mutating func null(_ line: Span<UInt8>) throws(ReadingError) -> Bool {
    try scan(line) { json, line throws(JSONError) in
      guard try json.kind(line) == .null else { return false }
      try json.null(line)
      return true
    }
  }

  /// One word of a vocabulary, in any letter case.
  mutating func word<Value>(
    of vocabulary: NativeVocabulary<Value>, _ line: Span<UInt8>
  ) throws(ReadingError) -> Value {
    if let number = json.knownString(in: vocabulary.numbers, line) { return vocabulary.values[number] }
    return try vocabulary.value(inAnyCase: try string(line), line)
  }

  /// Consumes a string if it is one of some words that need no escapes, and returns its number.
  @inline(__always)
  mutating func knownString(in words: KeyNumbers, _ line: Span<UInt8>) -> Int? {
    json.knownString(in: words, line)
  }

  /// Consumes an object if its text is that of an earlier one.
  mutating func skip<Value>(_ earlier: ParsedObject<Value>, _ line: Span<UInt8>) -> Bool {
    json.skipObject(earlier.text.span, line)
  }

  /// The number of a source or a part.
  mutating func smallNumber(_ line: Span<UInt8>) throws(ReadingError) -> Int {
    let column = position + 1
    let number = try number(line)
    guard number < 1 << 20 else {
      throw Self.malformed("\(number)", expected: "a number below \(1 << 20)", column: column)
    }
    return Int(number)
  }

  /// A date with a time of day, or a time since 1970 as a number or a string.
  mutating func time(_ line: Span<UInt8>) throws(ReadingError) -> NativeTime {
    let next = json.skipWhiteSpace(line)
    let column = position + 1
    let found: String
    if next.isDigit || next.is("-") {
      let token = try scan(line) { json, line throws(JSONError) in try json.number(line) }
      if let time = NativeTime(line.extracting(token)) { return time }
      found = ReadingError.quote(line.extracting(token))
    } else {
      let text = try string(line)
      if let time = text.withUTF8(in: line, { NativeTime($0) }) { return time }
      found = ReadingError.quote(text.text(in: line))
    }
    throw Self.malformed(
      found,
      expected: "a time such as \"2024-04-05T15:35:29.6Z\", or seconds since 1970 such as 1712331329.6",
      column: column)
  }

  /// The column is nil if the error concerns the whole line.
  static func malformed(_ found: String, expected: String, column: Int? = nil) -> ReadingError {
    ReadingError(file: "", column: column, kind: .malformed(found: found, expected: expected))
  }

  @inline(__always)
  private mutating func scan<Result>(
    _ line: Span<UInt8>, _ body: (inout JSONScanner, Span<UInt8>) throws(JSONError) -> Result
  ) throws(ReadingError) -> Result {
    do throws(JSONError) {
      return try body(&json, line)
    } catch {
      throw Self.explained(error)
    }
  }

  /// Adds advice to the most common mistake, `null` for an unknown value.
  private static func explained(_ error: JSONError) -> ReadingError {
    let reading = error.reading(file: "", line: nil)
    guard error.found == "\"null\"", case .malformed(let found, let expected) = reading.kind else {
      return reading
    }
    return malformed(
      found, expected: expected + "; omit the key if its value is unknown", column: reading.column)
  }
}

extension PayloadHash {
  /// Parses sixteen lower-case hexadecimal digits; nil for any other text.
  init?(hexadecimal text: Span<UInt8>) {
    guard text.count == 16 else { return nil }
    var value: UInt64 = 0
    for i in text.indices {
      switch text[i] {
      case UInt8(ascii: "0")...UInt8(ascii: "9"): value = value << 4 | UInt64(text[i] - UInt8(ascii: "0"))
      case UInt8(ascii: "a")...UInt8(ascii: "f"):
        value = value << 4 | UInt64(text[i] - UInt8(ascii: "a") + 10)
      default: return nil
      }
    }
    self.init(value)
  }
}
