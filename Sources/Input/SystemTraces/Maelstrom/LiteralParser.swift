/// Parses a value as Ruby's `inspect` or Python's `repr` writes it, as the nodes of Maelstrom's demos log their messages.
struct LiteralParser {
  private static let depthMaximum = 64

  private let text: [UInt8]
  private var place = 0

  /// The value at the start of the bytes; nil if there is none.
  static func value(in bytes: Span<UInt8>) -> MaelstromValue? {
    var parser = LiteralParser(text: bytes.copied)
    return parser.value(depth: 0)
  }

  /// Skips white space and then a token; false if the token is not next.
  private mutating func take(_ token: String) -> Bool {
    while place < text.count, text[place] <= UInt8(ascii: " ") { place += 1 }
    guard text[place...].starts(with: token.utf8) else { return false }
    place += token.utf8.count
    return true
  }

  private mutating func value(depth: Int) -> MaelstromValue? {
    guard depth < Self.depthMaximum else { return nil }
    if take("{") { return members(depth: depth + 1) }
    if take("[") { return elements(until: "]", depth: depth + 1) }
    if take("(") { return elements(until: ")", depth: depth + 1) }
    // A Ruby symbol begins with a colon, and a string of Python 2 may begin with `u`.
    _ = take(":")
    for quote in ["\"", "'"] where take(quote) || take("u" + quote) { return string(until: quote) }
    let start = place
    while place < text.count, text[place] > UInt8(ascii: " "), !",:=]})".utf8.contains(text[place]) {
      place += 1
    }
    switch String(decoding: text[start..<place], as: UTF8.self) {
    case "": return nil
    case "nil", "None": return .null
    case "True": return .text("true")
    case "False": return .text("false")
    case let word: return .text(word)
    }
  }

  private mutating func string(until quote: String) -> MaelstromValue? {
    let start = place
    while place < text.count, !quote.utf8.contains(text[place]) {
      place += text[place] == UInt8(ascii: "\\") ? 2 : 1
    }
    guard place < text.count else { return nil }
    place += 1
    return .text(String(decoding: text[start..<place - 1], as: UTF8.self))
  }

  private mutating func members(depth: Int) -> MaelstromValue? {
    var members: [(key: String, value: MaelstromValue)] = []
    while !take("}") {
      guard let key = value(depth: depth)?.text, take("=>") || take(":"), let member = value(depth: depth)
      else {
        return nil
      }
      members.append((key, member))
      _ = take(",")
    }
    return .object(members)
  }

  private mutating func elements(until end: String, depth: Int) -> MaelstromValue? {
    var elements: [MaelstromValue] = []
    while !take(end) {
      guard let element = value(depth: depth) else { return nil }
      elements.append(element)
      _ = take(",")
    }
    return .list(elements)
  }
}
