/// A value as a program prints it: JSON, Python's `[(1, 'a')]`, Go's `[{Term:1 Command:a}]`, or `1:a;2:b`.
struct PrintedValue: Equatable {
  private static let depthMaximum = 16

  let bytes: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) {
    let rest = bytes.drop { $0 <= 0x20 }
    self.bytes = rest.lastIndex { $0 > 0x20 }.map { rest[...$0] } ?? []
  }

  static func == (a: PrintedValue, b: PrintedValue) -> Bool { a.bytes == b.bytes }

  /// The text without its quotation marks.
  var text: String {
    let isQuoted = bytes.count > 1 && bytes.first?.isOne(of: "\"'") == true && bytes.last == bytes.first
    return String(decoding: isQuoted ? bytes.dropFirst().dropLast() : bytes, as: UTF8.self)
  }

  /// A whole number, which a spreadsheet may write as `3.0`.
  var number: Int? {
    guard bytes.count < 19, case let text = text else { return nil }
    return Int(text.hasSuffix(".0") ? String(text.dropLast(2)) : text)
  }

  var isNothing: Bool {
    bytes.count < 10 && ["", "null", "None", "nil", "<nil>", "undefined"].contains(text)
  }

  /// What stands between its outer brackets, after the name of a type; nil if it has none.
  var content: ArraySlice<UInt8>? {
    let rest = bytes.drop { $0.isWordByte || $0.isOne(of: "&. ") }
    guard rest.first?.isOne(of: "[{(<") == true, rest.count > 1, rest.last?.isOne(of: "]})>") == true,
      Self.end(ofPartAt: rest.startIndex, in: rest) == rest.endIndex
    else { return nil }
    return rest.dropFirst().dropLast()
  }

  /// The elements of a list.
  var elements: [PrintedValue] {
    if isNothing { return [] }
    return content.map { Self.split($0, at: ", ") } ?? Self.split(bytes, at: ";|, ")
  }

  /// The fields of an entry, by name if it has names.
  var fields: [(key: String?, value: PrintedValue)] {
    guard let content else { return Self.split(bytes, at: ":@/").map { (nil, $0) } }
    // Python writes `<Entry term=1>`.
    let typeName = bytes.first?.is("<") == true ? content.prefix(while: \.isLetter) : []
    let members = content.span.byte(typeName.count).is(" ") ? content.dropFirst(typeName.count) : content
    let parts = Self.split(members, at: content.span.matches("Term:") ? " " : ", ")
    guard parts.first?.member != nil else { return parts.map { (nil, $0) } }
    return parts.reduce(into: []) { fields, part in
      // Go prints a text without quotation marks.
      if let (key, value) = part.member { return fields.append((key, value)) }
      let last = fields[fields.count - 1].value.bytes
      fields[fields.count - 1].value = PrintedValue(last + [0x20] + part.bytes)
    }
  }

  /// The two sides of `key: value` or `key=value`.
  var member: (key: String, value: PrintedValue)? {
    let isQuoted = bytes.first?.isOne(of: "\"'") == true
    let end =
      isQuoted ? Self.end(ofPartAt: bytes.startIndex, in: bytes) : bytes.prefix(while: \.isWordByte).endIndex
    let rest = bytes[end...].drop { $0 == 0x20 }
    guard end > bytes.startIndex, isQuoted || bytes.first?.isLetter == true,
      rest.first?.isOne(of: ":=") == true
    else { return nil }
    return (PrintedValue(bytes[..<end]).text, PrintedValue(rest.dropFirst()))
  }

  /// A text that is the same after the value has crossed the network, which may reorder keys and turn tuples into lists.
  func canonicalText(depth: Int = 0) -> String {
    guard depth < Self.depthMaximum, bytes.first?.isOne(of: "[{(") == true, let content else {
      return isNothing ? "" : number.map(String.init) ?? text
    }
    let parts = Self.split(content, at: ",")
    let members = parts.compactMap(\.member).map { "\($0): \($1.canonicalText(depth: depth + 1))" }
    if members.count == parts.count, !parts.isEmpty { return "{\(members.sorted().joined(separator: ", "))}" }
    return "[\(parts.map { $0.canonicalText(depth: depth + 1) }.joined(separator: ", "))]"
  }

  /// Splits at the first of some separators that occurs outside brackets and quotation marks.
  static func split(_ text: ArraySlice<UInt8>, at separators: String) -> [PrintedValue] {
    for separator in separators.utf8 {
      var parts: [PrintedValue] = []
      var start = text.startIndex
      var i = start
      while i < text.endIndex {
        if text[i] == separator, separator != 0x20 || !joins(spaceAt: i, in: text) {
          parts.append(PrintedValue(text[start..<i]))
          start = i + 1
        }
        i = end(ofPartAt: i, in: text)
      }
      if !parts.isEmpty { return (parts + [PrintedValue(text[start...])]).filter { !$0.bytes.isEmpty } }
    }
    return [PrintedValue(text)].filter { !$0.bytes.isEmpty }
  }

  /// Whether a space lies within a value, as in `term: 1` and `Entry {`.
  private static func joins(spaceAt i: Int, in text: ArraySlice<UInt8>) -> Bool {
    guard i > text.startIndex, i + 1 < text.endIndex else { return false }
    return text[i - 1].is(":") && !text[i + 1].isCapital || text[i - 1].isLetter && text[i + 1].is("{")
  }

  /// The end of the brackets or the quoted text that open at an offset, or else of that byte.
  static func end(ofPartAt start: Int, in text: ArraySlice<UInt8>) -> Int {
    let countsAngles = text[start].is("<")
    var depth = 0
    var quote: UInt8?
    var i = start
    repeat {
      let byte = text[i]
      if quote != nil {
        if byte.is("\\") { i += 1 } else if byte == quote { quote = nil }
      } else if byte.is("\"") || byte.is("'") && !isApostrophe(at: i, in: text) {
        quote = byte
      } else if byte.is("[") || byte.is("{") || byte.is("(") || countsAngles && byte.is("<") {
        depth += 1
      } else if byte.is("]") || byte.is("}") || byte.is(")") || countsAngles && byte.is(">") {
        depth -= 1
      }
      i += 1
    } while i < text.endIndex && (depth > 0 || quote != nil)
    return min(i, text.endIndex)
  }

  /// Python writes bytes as `b'…'`.
  private static func isApostrophe(at i: Int, in text: ArraySlice<UInt8>) -> Bool {
    i > text.startIndex && text[i - 1].isWordByte && !text[i - 1].is("b")
  }
}
