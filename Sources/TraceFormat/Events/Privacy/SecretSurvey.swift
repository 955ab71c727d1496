/// Searches the input for secrets while it is read, and adds them to `KnownSecrets`.
///
/// A reader may keep a value without the name that shows it to be secret. Only the records that have such a name are
/// searched, so that other input costs only the pass of `SecretNames`.
package struct SecretSurvey {
  /// The most bytes on either side of a name that are searched.
  private static let reach = 1024

  /// The end of the bytes so far, where a record may have been cut or a value may follow.
  private var tail: [UInt8] = []
  private var recent = RecentRecords()

  /// Nil unless the process remembers secrets.
  package init?() {
    guard KnownSecrets.isActive else { return nil }
  }

  /// Searches the next bytes, which may end within a record.
  package mutating func add(_ bytes: Span<UInt8>) {
    let text = ScannedText(bytes.withUnsafeBufferPointer { tail + $0 })
    Self.search(text, isCut: true, &recent, KnownSecrets.add)
    tail = Array(text.bytes.suffix(2 * Self.reach))
  }

  package mutating func add(record: Span<UInt8>) {
    guard !tail.isEmpty || SecretNames.mayOccur(in: record) else { return }
    let text = ScannedText(tail + record.copied)
    Self.search(text, isCut: false, &recent, KnownSecrets.add)
    let awaitsValue = Self.awaitsValue(before: text.count, in: text) && SecretNames.mayOccur(in: record)
    tail = awaitsValue ? text.bytes.suffix(Self.reach) + [UInt8(ascii: "\n")] : []
  }

  /// The secrets that a survey finds in whole records.
  package static func secrets(in records: [UInt8]) -> [ArraySlice<UInt8>] {
    var secrets: [ArraySlice<UInt8>] = []
    var recent = RecentRecords()
    search(ScannedText(records), isCut: false, &recent) { secrets += $0 }
    return secrets
  }

  private static func search(
    _ text: ScannedText, isCut: Bool, _ recent: inout RecentRecords, _ found: ([ArraySlice<UInt8>]) -> Void
  ) {
    var next = SecretNames.endOfFirst(in: text, from: 0)
    while let name = next {
      var start = name
      while start > max(name - reach, 0), !text.endsRecord(at: start - 1) { start -= 1 }
      var end = name
      // The names that are near each other are searched together.
      while let near = next, near <= end {
        end = text.end(from: end) { $0 < near + reach && !text.endsRecord(at: $0) }
        next = SecretNames.endOfFirst(in: text, from: near + 1)
      }
      let isWhole = end == text.count ? !isCut : text.endsRecord(at: end)
      let record = Array(text.bytes[start..<end])
      if isWhole, let value = valueOnNextLine(after: end, in: text, isCut: isCut) {
        let label = record.dropLast(end - endOfLabel(before: end, in: text))
        let joined = Array(label) + [UInt8(ascii: " ")] + text.bytes[value]
        found(SecretMask.recognizedRanges(in: joined).map { joined[$0] })
      }
      found(recent.secrets(in: record).filter { isWhole || $0.upperBound < record.count }.map { record[$0] })
    }
  }

  /// The end of a line without its blanks, and without the `|` that announces a block of YAML.
  private static func endOfLabel(before end: Int, in text: ScannedText) -> Int {
    var offset = end
    while text.has(oneOf: " \r|", at: offset - 1), end - offset < 4 { offset -= 1 }
    return offset
  }

  private static func awaitsValue(before end: Int, in text: ScannedText) -> Bool {
    text.has(oneOf: ":=", at: endOfLabel(before: end, in: text) - 1)
  }

  /// The next line, if it has only one word and follows a name without a value.
  private static func valueOnNextLine(after end: Int, in text: ScannedText, isCut: Bool) -> Range<Int>? {
    guard awaitsValue(before: end, in: text) else { return nil }
    let start = text.end(from: end) { text.has(oneOf: " \t\r\n", at: $0) }
    let word = start..<text.end(from: start) { text[$0] > UInt8(ascii: " ") }
    let endsLine = word.upperBound == text.count ? !isCut : text.has(oneOf: "\r\n", at: word.upperBound)
    return endsLine && !word.isEmpty && !text.has(":", at: word.upperBound - 1) ? word : nil
  }
}

/// Spares the search in a record that differs only in its digits from an earlier one without secrets.
private struct RecentRecords {
  private static let countMaximum = 4096
  private var plainShapes: Set<PayloadHash> = []

  mutating func secrets(in record: [UInt8]) -> [Range<Int>] {
    var shape = PayloadHash.ofEmptyText
    var hasCodes = false
    for byte in record {
      shape = shape.appending(byte: byte.isDigit ? UInt8(ascii: "0") : byte)
      // In an escape and in an Erlang binary, digits stand for other characters.
      hasCodes =
        hasCodes || byte == UInt8(ascii: "%") || byte == UInt8(ascii: "<") || byte == UInt8(ascii: "#")
    }
    guard !plainShapes.contains(shape) else { return [] }
    let secrets = SecretMask.recognizedRanges(in: record).flatMap {
      [$0] + Self.secrets(within: $0, of: record)
    }
    guard secrets.isEmpty, !hasCodes, !ScannedText(record).mentions(["\\u", "\\x"]) else { return secrets }
    if plainShapes.count >= Self.countMaximum { plainShapes.removeAll() }
    plainShapes.insert(shape)
    return []
  }

  /// A password within a secret object may also occur by itself.
  private static func secrets(within object: Range<Int>, of record: [UInt8]) -> [Range<Int>] {
    guard record[object].last?.isOne(of: "}]") == true else { return [] }
    let start = object.lowerBound
    return SecretMask.recognizedRanges(in: Array(record[object])).map {
      start + $0.lowerBound..<start + $0.upperBound
    }
  }
}
