/// Lists of things in a message, whose length differs from line to line: `Entries:[{1 1 x} {2 1 y}]`, `log=[]`, `map[1:0 2:0]`.
enum ListText {
  /// Names of values that are lists of entries, or of a number for each server, whatever is in them.
  private static let labels = ["entries", "entry", "ents", "log", "logs", "commands", "cmds", "map"]
  /// What stands between such a name and its list; a blank alone would make one of the name behind a level: `LOG [S0]`.
  private static let marks = ["", "=", ":", " = ", " := "]

  /// Where a list ends whose opening bracket stands at a place; nil where none begins there.
  ///
  /// That is the place of its closing bracket, or the end of the text where the list is the last in it.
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

  /// Whether what a bracket opens is empty, begins with another bracket, or is called a list by the word before.
  private static func isList(_ text: [UInt8], _ start: Int) -> Bool {
    guard start + 1 < text.count else { return false }
    if "]{([&".utf8.contains(text[start + 1]) { return true }
    var end = start
    while end > 0, " =:".utf8.contains(text[end - 1]) { end -= 1 }
    guard marks.contains(String(decoding: text[end..<start], as: UTF8.self)) else { return false }
    var first = end
    while first > 0, text[first - 1].isLetter { first -= 1 }
    let word = String(decoding: text[first..<end], as: UTF8.self).lowercased()
    return labels.contains { word.hasSuffix($0) }
  }
}
