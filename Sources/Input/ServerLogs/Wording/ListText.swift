import TraceEvents
import TraceIO

/// Finds lists of varying length in a message: `Entries:[{1 1 x} {2 1 y}]`, `log=[]`, `map[1:0 2:0]`.
enum ListText {
  /// The labels that always introduce a list of entries or of per-server numbers.
  private static let labels = ["entries", "entry", "ents", "log", "logs", "commands", "cmds", "map"]
  /// The separators between a label and its list; a lone space is excluded, because `LOG [S0]` is a level and a server.
  private static let marks = ["", "=", ":", " = ", " := "]

  /// The offset of a list's closing bracket, or the end of the text if the list comes last; nil if no list opens at `start`.
  static func end(in text: [UInt8], from start: Int) -> Int? {
    guard start > 0, text[start] == UInt8(ascii: "["), isList(text, start) else { return nil }
    var depth = 0
    for i in start..<text.count {
      if text[i] == UInt8(ascii: "[") { depth += 1 }
      if text[i] == UInt8(ascii: "]") { depth -= 1 }
      if depth == 0 { return i + 1 < text.count ? i : text.count }
    }
    return text.count
  }

  /// Whether the brackets are empty, begin with another bracket, or follow a list label.
  private static func isList(_ text: [UInt8], _ start: Int) -> Bool {
    guard start + 1 < text.count else { return false }
    if "]{([&".utf8.contains(text[start + 1]) { return true }
    let end = text.span.skippingBack(from: start) { $0.isOne(of: " =:") }
    guard marks.contains(String(decoding: text[end..<start], as: UTF8.self)) else { return false }
    let first = text.span.skippingBack(from: end, while: \.isLetter)
    let word = String(decoding: text[first..<end], as: UTF8.self).lowercased()
    return labels.contains { word.hasSuffix($0) }
  }
}
