/// A piece of input that is searched for private data, with parsers for the usual `name=value` syntaxes.
///
/// The text may be JSON inside JSON, so a quotation mark can follow any number of backslashes.
package struct ScannedText {
  /// A range of the text, and what is shown in its place.
  package typealias Edit = (range: Range<Int>, replacement: [UInt8])

  package let bytes: [UInt8]

  package init(_ bytes: [UInt8]) { self.bytes = bytes }

  package var count: Int { bytes.count }

  /// The byte at an offset; 0 outside the text.
  package subscript(offset: Int) -> UInt8 {
    @inline(__always) get { UInt(bitPattern: offset) < UInt(bitPattern: bytes.count) ? bytes[offset] : 0 }
  }

  // The tests below run for every word of a log. Inlined, a test of a literal is a comparison with a constant.

  /// Whether the byte at an offset is one of the characters.
  @inline(__always)
  package func has(oneOf characters: StaticString, at offset: Int) -> Bool {
    let byte = self[offset]
    for i in 0..<characters.utf8CodeUnitCount where characters.utf8Start[i] == byte { return true }
    return false
  }

  @inline(__always)
  package func has(_ text: StaticString, at offset: Int) -> Bool {
    self[offset] == text.utf8Start.pointee && hasRest(of: text, at: offset, ignoresCase: false)
  }

  /// Whether lowercase letters appear at an offset in any case.
  @inline(__always)
  func has(letters: StaticString, at offset: Int) -> Bool {
    self[offset].lowercased == letters.utf8Start.pointee
      && hasRest(of: letters, at: offset, ignoresCase: true)
  }

  private func hasRest(of text: StaticString, at offset: Int, ignoresCase: Bool) -> Bool {
    for i in 1..<text.utf8CodeUnitCount {
      let byte = self[offset + i]
      if (ignoresCase ? byte.lowercased : byte) != text.utf8Start[i] { return false }
    }
    return true
  }

  @inline(__always)
  func isWord(_ letters: StaticString, _ word: Range<Int>) -> Bool {
    word.count == letters.utf8CodeUnitCount && has(letters: letters, at: word.lowerBound)
  }

  /// Whether a range contains a lowercase word in any case.
  @inline(__always)
  func mentions(_ word: StaticString, in range: Range<Int>) -> Bool {
    var offset = range.lowerBound
    while offset + word.utf8CodeUnitCount <= range.upperBound {
      if has(letters: word, at: offset) { return true }
      offset += 1
    }
    return false
  }

  /// Whether the text contains one of the lowercase words in any case.
  func mentions(_ words: [StaticString]) -> Bool { words.contains { mentions($0, in: bytes.indices) } }

  /// The first offset from `start` on that is past the text or fails the condition.
  @inline(__always)
  package func end(from start: Int, while condition: (Int) -> Bool) -> Int {
    var end = start
    while end < bytes.count, condition(end) { end += 1 }
    return end
  }

  /// The end of a run of letters, digits and the characters in `others`.
  @inline(__always)
  package func endOfWord(from start: Int, with others: StaticString = "") -> Int {
    end(from: start) { bytes[$0].isAlphanumeric || has(oneOf: others, at: $0) }
  }

  /// The length of an escape such as `\n`, `\u003c` or `%2F`, whose letters belong to no word; 0 if there is none.
  @inline(__always)
  package func escapeLength(at offset: Int) -> Int {
    has(oneOf: "%\\", at: offset) ? lengthOfEscape(at: offset) : 0
  }

  private func lengthOfEscape(at offset: Int) -> Int {
    func areHexadecimal(_ range: Range<Int>) -> Bool { range.allSatisfy { self[$0].isHexadecimal } }
    if self[offset] == UInt8(ascii: "%") { return areHexadecimal(offset + 1..<offset + 3) ? 3 : 0 }
    if has(oneOf: "nrt", at: offset + 1) { return 2 }
    return has("u00", at: offset + 1) && areHexadecimal(offset + 4..<offset + 6) ? 6 : 0
  }

  package func lowercased(_ range: Range<Int>) -> String {
    String(decoding: bytes[range].map(\.lowercased), as: UTF8.self)
  }

  /// The text with edits that are in order and do not overlap.
  package func applying(_ edits: [Edit]) -> [UInt8] {
    guard !edits.isEmpty else { return bytes }
    var result: [UInt8] = []
    var start = 0
    for (range, replacement) in edits {
      result += bytes[start..<range.lowerBound]
      result += replacement
      start = range.upperBound
    }
    return result + bytes[start...]
  }

  // MARK: Fields

  /// How a name is joined to its value.
  package enum Separator {
    /// `name=value`, `"name": value`, `--name value`, `{name, value}` and `name "value"`.
    case explicit
    /// `name: value` or `name:value`, which also occur in sentences and addresses.
    case colon
  }

  /// Where the value of a name begins; nil if no value follows.
  package func valueStart(ofName name: Range<Int>) -> (offset: Int, separator: Separator)? {
    var closed = quoteEnd(at: name.upperBound)
    // Erlang writes a string as `<<"name">>`.
    if let end = closed, has(">>", at: end) { closed = end + 2 }
    let next = endOfSpaces(from: closed ?? name.upperBound)
    let isFlag = self[name.lowerBound] == UInt8(ascii: "-")
    if has(letters: "%3d", at: next) { return (next + 3, .explicit) }
    if case let escape = end(from: next, while: { has("\\", at: $0) }), escape > next,
      has(letters: "u003d", at: escape)
    {
      return (escape + 5, .explicit)
    }
    // TLA+ writes `name |-> "value"`, and has bare words only for servers and constants.
    if has("|->", at: next) || has(":>", at: next) || has("->", at: next) {
      let start = endOfSpaces(from: next + (has("|", at: next) ? 3 : 2))
      return quoteEnd(at: start) == nil ? nil : (start, .explicit)
    }
    switch self[next] {
    case UInt8(ascii: "="):
      let isArrow = has(oneOf: ">", at: next + 1)
      // In `token= user=alice`, the value is empty.
      let isPadded = isArrow || next > name.upperBound
      return (isPadded ? endOfSpaces(from: next + (isArrow ? 2 : 1)) : next + 1, .explicit)
    case UInt8(ascii: ":") where !has(oneOf: ":", at: next + 1):
      return (endOfSpaces(from: next + 1), closed == nil ? .colon : .explicit)
    case UInt8(ascii: ","):
      let start = endOfSpaces(from: next + 1)
      let isArgument = isFlag && closed != nil && !has(oneOf: "-", at: quoteEnd(at: start) ?? start)
      let isTuple =
        has(oneOf: "{", at: name.lowerBound - 1)
        || closed != nil && has(">>,", at: next - 2) && isFirst(name, after: "{")
        || closed != nil && isFirst(name, after: "[") && isLastOfList(at: start)
      // A table of AMQP has the type between the name and the value.
      let typed = has("longstr,", at: start) ? start + 8 : start
      return isArgument || isTuple ? (typed, .explicit) : nil
    case UInt8(ascii: ">") where has(oneOf: "<", at: name.lowerBound - 1):
      return has(oneOf: " ", at: next + 1) ? nil : (next + 1, .explicit)
    default:
      guard closed == nil, next > name.upperBound else { return nil }
      let isArgument = isFlag && !has(oneOf: "-", at: next)
      return isArgument || quoteEnd(at: next) != nil ? (next, .explicit) : nil
    }
  }

  /// Whether a string ends a list, as the value in OVSDB's `["name","value"]` does.
  private func isLastOfList(at start: Int) -> Bool {
    guard let value = quotedValue(at: start) else { return false }
    return quoteEnd(at: value.upperBound).map { has("]", at: endOfSpaces(from: $0)) } ?? true
  }

  private func isFirst(_ name: Range<Int>, after bracket: StaticString) -> Bool {
    var start = name.lowerBound
    while has(oneOf: "<\\\"'", at: start - 1) { start -= 1 }
    return has(bracket, at: start - 1)
  }

  /// The content of the string that begins at an offset; nil if none does.
  package func quotedValue(at offset: Int) -> Range<Int>? {
    let offset = has("<<", at: offset) ? offset + 2 : offset
    guard let start = quoteEnd(at: offset) else { return nil }
    // The mark ends an enclosing string if only JSON's punctuation follows, as in `"msg":"password=","next"`.
    let next = end(from: start) { has(oneOf: ",}] \r", at: $0) }
    if has(oneOf: ",}]", at: start), next == bytes.count || has(oneOf: "\"\\{\n", at: next) {
      return start..<start
    }
    // `level` counts the backslashes before the opening mark: 0 in plain text, 1 in JSON inside JSON, then 3.
    // The closing mark has as many, after any escaped backslashes; fewer mean that the enclosing string ends.
    let mark = bytes[start - 1]
    let level = start - 1 - offset
    var backslashes = 0
    for end in start..<bytes.count where !isDoubled(end, inStringFrom: start) {
      if bytes[end] == mark, backslashes < level || backslashes % (2 * level + 2) == level {
        return start..<end - min(level, backslashes)
      }
      backslashes = bytes[end] == UInt8(ascii: "\\") ? backslashes + 1 : 0
    }
    return start..<bytes.count
  }

  /// Whether a byte is one of the two marks in `'it''s'`, which stand for one in SQL and CSV.
  @inline(__always)
  private func isDoubled(_ offset: Int, inStringFrom start: Int) -> Bool {
    guard bytes[offset] == bytes[start - 1] else { return false }
    let first = self[offset + 1] == bytes[offset] ? offset : offset - 1
    return first > start && self[first] == self[first + 1] && self[first - 1].isAlphanumeric
      && self[first + 2].isAlphanumeric
  }

  /// Whether a newline ends a record, and does not separate the fields of one that is printed on several lines.
  func endsRecord(at offset: Int) -> Bool {
    guard has("\n", at: offset) else { return false }
    return !has(oneOf: ",{[(", at: has("\r", at: offset - 1) ? offset - 2 : offset - 1)
  }

  /// The value without quotation marks that begins at an offset.
  ///
  /// Punctuation belongs to it unless a field follows.
  package func bareValue(at start: Int, lengthMaximum: Int = .max) -> Range<Int> {
    var end = end(from: start) { offset in
      guard offset - start < lengthMaximum else { return false }
      if bytes[offset] <= UInt8(ascii: " ") || has(oneOf: "\"", at: offset) || has("</", at: offset) {
        return false
      }
      if has(oneOf: "\\", at: offset) { return !has(oneOf: "\\\"nrt", at: offset + 1) }
      guard has(oneOf: ",;&", at: offset) else { return true }
      return !has(oneOf: "=:", at: endOfWord(from: offset + 1, with: "_-."))
    }
    while end > start, has(oneOf: ",;)]}'", at: end - 1) { end -= 1 }
    return start..<end
  }

  /// The value in brackets that begins at an offset, with its type as in `map[…]`; nil if none does, or if it is empty.
  func object(at start: Int) -> Range<Int>? {
    let bracket = endOfWord(from: start, with: "_.")
    guard has(oneOf: "{[", at: bracket), !has(oneOf: "}]", at: bracket + 1) else { return nil }
    return start..<min(closingBracket(after: bracket + 1) + 1, count)
  }

  /// The offset of the bracket that closes the object around an offset; the end of the record if none does.
  func closingBracket(after start: Int) -> Int {
    let depthMaximum = 64
    var depth = 0
    var offset = start
    while offset < count, !endsRecord(at: offset) {
      if has(oneOf: "{[(", at: offset) { depth += 1 }
      if has(oneOf: "}])", at: offset) { depth -= 1 }
      if depth < 0 { return offset }
      if depth > depthMaximum { return count }
      let string = self[offset - 1].isAlphanumeric ? nil : quotedValue(at: offset)
      offset = string.map { quoteEnd(at: $0.upperBound) ?? count } ?? offset + 1
    }
    return offset
  }

  /// Where the text's last closing brackets begin, if a value within brackets may have upset their balance.
  package func endOfUnbalancedValue(at start: Int) -> Int? {
    func surplus(_ pair: StaticString, _ range: Range<Int>) -> Int {
      bytes[range].count { $0 == pair.utf8Start[0] } - bytes[range].count { $0 == pair.utf8Start[1] }
    }
    let pairs: [StaticString] = ["{}", "[]", "()"]
    guard pairs.contains(where: { surplus($0, bytes.indices) != 0 }),
      pairs.contains(where: { surplus($0, 0..<start) > 0 }),
      var end = (start..<count).last(where: { has(oneOf: "}]", at: $0) })
    else { return nil }
    while end > start, has(oneOf: "}]", at: end - 1) { end -= 1 }
    return end
  }

  /// Whether the path before an offset belongs to a URL.
  func isInURL(_ offset: Int) -> Bool {
    var start = offset
    while offset - start < 512, self[start - 1].isAlphanumeric || has(oneOf: "_-./:[]%@", at: start - 1) {
      start -= 1
      if has("://", at: start) { return true }
    }
    return false
  }

  /// The offset after a quotation mark and the backslashes before it.
  package func quoteEnd(at offset: Int) -> Int? {
    let mark = end(from: offset) { bytes[$0] == UInt8(ascii: "\\") }
    return has(oneOf: "\"'", at: mark) ? mark + 1 : nil
  }

  package func endOfSpaces(from start: Int) -> Int { end(from: start) { has(oneOf: " \t", at: $0) } }
}
