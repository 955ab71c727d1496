/// A text without some of its escapes, whose ranges lead back to the original.
struct PlainSpelling {
  private(set) var bytes: [UInt8] = []
  /// For each byte and for the end, its offset in the original.
  private var offsets: [Int] = []

  /// Undoes one level of the quoting that hides the syntax of fields; nil if the text has none.
  ///
  /// CSV and SQL double a quotation mark, and URLs, XML and some loggers replace it with its code.
  init?(unquoting text: ScannedText) {
    let hasCodes = text.bytes.indices.contains { text.encodesQuotationMark(at: $0) }
    guard hasCodes || text.bytes.indices.contains(where: text.opensDoubledString) else { return nil }
    var offset = 0
    while offset < text.count {
      if hasCodes, let code = text.code(at: offset) {
        append(code.bytes, at: offset)
        offset = code.end
      } else {
        append(text[offset], at: offset)
        offset = (hasCodes ? nil : text.endOfDoubledMark(at: offset)) ?? offset + 1
      }
    }
    offsets.append(text.count)
  }

  /// Removes all levels of escaping, so that the spellings of a value become equal; nil if the text has no escape.
  ///
  /// The number of levels is unknown, so backslashes vanish and repeated quotation marks become one.
  init?(folding text: ScannedText) {
    let hasEscape = text.bytes.indices.contains {
      text.has(oneOf: "\\%&", at: $0) || text.endOfDoubledMark(at: $0) != nil
    }
    guard hasEscape else { return nil }
    var offset = 0
    while offset < text.count {
      let character = text.escapedCharacter(at: offset)
      for byte in character.bytes where byte != UInt8(ascii: "\\") {
        let repeatsMark = byte.isOne(of: "\"'") && byte == bytes.last
        if !repeatsMark { append(byte, at: offset) }
      }
      offset = character.end
    }
    offsets.append(text.count)
  }

  func original(_ range: Range<Int>) -> Range<Int> { offsets[range.lowerBound]..<offsets[range.upperBound] }

  private mutating func append(_ byte: UInt8, at offset: Int) {
    bytes.append(byte)
    offsets.append(offset)
  }

  private mutating func append(_ character: [UInt8], at offset: Int) {
    for byte in character { append(byte, at: offset) }
  }
}

extension ScannedText {
  fileprivate typealias Decoded = (bytes: [UInt8], end: Int)

  /// The end of `""` or `\"\"`, given the offset of the first mark.
  fileprivate func endOfDoubledMark(at offset: Int) -> Int? {
    guard has(oneOf: "\"'", at: offset) else { return nil }
    if self[offset + 1] == self[offset] { return offset + 2 }
    var level = 0
    while has("\\", at: offset - level - 1), has("\\", at: offset + level + 1) { level += 1 }
    return self[offset + level + 1] == self[offset] ? offset + level + 2 : nil
  }

  /// Whether a word directly follows a doubled mark, which therefore is no empty string.
  fileprivate func opensDoubledString(at offset: Int) -> Bool {
    endOfDoubledMark(at: offset).map { self[$0].isAlphanumeric } ?? false
  }

  fileprivate func encodesQuotationMark(at offset: Int) -> Bool {
    has(oneOf: "\\%&", at: offset) && code(at: offset)?.bytes.first?.isOne(of: "\"'") == true
  }

  /// The character at an offset, after any number of backslashes.
  fileprivate func escapedCharacter(at offset: Int) -> Decoded {
    let start = end(from: offset) { has("\\", at: $0) }
    guard start < count else { return ([], count) }
    guard start > offset else { return code(at: start) ?? ([self[start]], start + 1) }
    if has("n", at: start) { return ([0x0a], start + 1) }
    if has("r", at: start) { return ([0x0d], start + 1) }
    if has("t", at: start) { return ([0x09], start + 1) }
    return code(at: start - 1) ?? code(at: start) ?? ([self[start]], start + 1)
  }

  /// The character of `%22`, `\x22`, `\u0022`, `\u{22}`, `&#34;` or `&quot;`.
  fileprivate func code(at offset: Int) -> Decoded? {
    guard has(oneOf: "\\%&", at: offset) else { return nil }
    if has("%", at: offset) { return byte(at: offset + 1) }
    if has("\\x", at: offset) { return byte(at: offset + 2) }
    if has("\\u{", at: offset) { return scalar(at: offset + 3, radix: 16, before: "}") }
    if has("\\u", at: offset) { return unitsOfUTF16(at: offset + 2) }
    if has("&#x", at: offset) { return scalar(at: offset + 3, radix: 16, before: ";") }
    if has("&#", at: offset) { return scalar(at: offset + 2, radix: 10, before: ";") }
    return Self.entities.first { has($0.name, at: offset) }.map {
      ([UInt8(ascii: $0.character)], offset + $0.name.utf8CodeUnitCount)
    }
  }

  private static let entities: [(name: StaticString, character: Unicode.Scalar)] = [
    ("&quot;", "\""), ("&apos;", "'"), ("&amp;", "&"), ("&lt;", "<"), ("&gt;", ">"),
  ]

  private func byte(at start: Int) -> Decoded? {
    number(start..<start + 2).map { ([UInt8($0)], start + 2) }
  }

  private func scalar(at start: Int, radix: Int, before mark: StaticString) -> Decoded? {
    let last = end(from: start) { $0 < start + 7 && self[$0].isHexadecimal }
    guard has(mark, at: last), let scalar = number(start..<last, radix: radix).flatMap({ Unicode.Scalar($0) })
    else { return nil }
    return (Array(String(scalar).utf8), last + 1)
  }

  /// One unit, or a pair of surrogates.
  private func unitsOfUTF16(at start: Int) -> Decoded? {
    guard let first = number(start..<start + 4) else { return nil }
    if let scalar = Unicode.Scalar(first) { return (Array(String(scalar).utf8), start + 4) }
    let next = end(from: start + 4) { has("\\", at: $0) } + 1
    guard has("u", at: next - 1), let second = number(next..<next + 4) else { return nil }
    return (Array(String(decoding: [UInt16(first), UInt16(second)], as: UTF16.self).utf8), next + 4)
  }

  private func number(_ digits: Range<Int>, radix: Int = 16) -> UInt32? {
    guard digits.allSatisfy({ self[$0].isHexadecimal }) else { return nil }
    return UInt32(lowercased(digits), radix: radix)
  }
}
