import TraceEvents
import TraceIO

/// Finds the command in a line about applying or committing an entry, such as `x=1` in `Applying index 2 cmd x=1 at T3`.
///
/// A command is arbitrary text, so it must not be mistaken for the fixed words of a message.
enum CommandText {
  /// The words that label a command.
  static let labels = plainLabels.union(["op", "data", "value"])
  /// The labels that need no `=` or `:` before the command.
  private static let plainLabels: Set<String> = ["command", "cmd", "payload"]
  /// Words that resume the message after a command.
  private static let endings: Set<String> = [
    "at", "in", "on", "to", "for", "from", "with", "by", "of", "and", "is", "was", "has", "index", "idx",
    "term", "t", "valid", "snapshot", "commit", "committed", "applied", "failed", "server", "node", "result",
    "state", "role", "status", "leader", "time", "ts", "latency", "took", "successfully", "success", "done",
  ]

  /// The range of the command; nil if the message names none, or is about something else.
  static func range(in text: [UInt8]) -> Range<Int>? {
    guard RaftWords.mentionsApplyOrCommit(text.span) else { return nil }
    var position = 0
    while position < text.count {
      let end = text[position...].firstIndex { !$0.isWordByte } ?? text.count
      // Every label has 2 to 7 bytes, so other words need no lookup.
      if 2...7 ~= end - position, let range = range(in: text, afterWord: position..<end) { return range }
      position = end + 1
    }
    return unlabelledRange(in: text)
  }

  /// The command in `applied index 1: SET x 1` and `committed "a" at index 1`.
  private static func unlabelledRange(in text: [UInt8]) -> Range<Int>? {
    for start in text.indices.dropFirst(3) where text[start - 1].is(" ") {
      let isQuoted = text[start].is("\"")
      let followsIndex = text[start - 2].is(":") && text[start - 3].isDigit && text[start].isLetter
      if text[start - 2].is(":"), let range = range(in: text, beforeIndexFrom: start) { return range }
      guard isQuoted || followsIndex else { continue }
      let words = Phrase(text: String(decoding: text[..<start], as: UTF8.self)).words
      let verbs: Set = ["applied", "applies", "applying", "committed", "commits"]
      let nouns = ["index", "entry", "log", "at"]
      guard words.last(where: { !nouns.contains($0) }).map(verbs.contains) == true,
        !resumesMessage(text, at: start)
      else { continue }
      return start..<end(in: text, from: start)
    }
    return nil
  }

  /// The command in `applied to store: x=1 at index 2`.
  private static func range(in text: [UInt8], beforeIndexFrom start: Int) -> Range<Int>? {
    let words = Phrase(text: String(decoding: text[..<start], as: UTF8.self)).words.suffix(4)
    guard words.contains(where: { $0.hasPrefix("appl") }), !resumesMessage(text, at: start) else {
      return nil
    }
    let end = end(in: text, from: start)
    return end > start && text.span.matches(" at index ", at: end) ? start..<end : nil
  }

  /// The range of the command after a word; nil unless the word is a label that introduces a command.
  ///
  /// Any label counts before `=` or `:`. A plain label also counts before a space or an opening bracket,
  /// unless the message resumes there: `cmd x=1` has a command, but `command at index 2` has none.
  private static func range(in text: [UInt8], afterWord word: Range<Int>) -> Range<Int>? {
    let label = String(decoding: text[word], as: UTF8.self).lowercased()
    guard labels.contains(label),
      let start = text[word.upperBound...].firstIndex(where: { !" :=".utf8.contains($0) })
    else { return nil }
    let isAssigned = text[word.upperBound..<start].contains { $0 != UInt8(ascii: " ") }
    let isBracketed = "[({".utf8.contains(text[start])
    guard isAssigned || plainLabels.contains(label) && (start > word.upperBound || isBracketed),
      isAssigned || !resumesMessage(text, at: start)
    else { return nil }
    let end = end(in: text, from: start)
    // A memory address (`0x...`) differs from server to server, although the command is the same.
    return end > start && !text[start...].starts(with: "0x".utf8) ? start..<end : nil
  }

  /// The offset after the last byte of the command that begins at `start`.
  ///
  /// Outside double quotes and the command's own brackets, the command ends before the first of these:
  ///
  /// - a closing bracket, a comma, a semicolon, or the escape byte of a color code
  /// - a space before an opening bracket, before a word in `endings`, or at the end of the text
  private static func end(in text: [UInt8], from start: Int) -> Int {
    var depth = 0
    var isQuoted = false
    for i in start..<text.count {
      if text[i] == UInt8(ascii: "\"") { isQuoted.toggle() }
      if isQuoted { continue }
      if "[({".utf8.contains(text[i]), depth > 0 || i == start || text[i - 1] != UInt8(ascii: " ") {
        depth += 1
      } else if "])}".utf8.contains(text[i]) {
        if depth == 0 { return i }
        depth -= 1
      } else if depth == 0, text[i] == .escape || ",;".utf8.contains(text[i]) {
        return i
      } else if depth == 0, text[i] == UInt8(ascii: " "),
        i + 1 == text.count || "[({".utf8.contains(text[i + 1]) || resumesMessage(text, at: i + 1)
      {
        return i
      }
    }
    return text.count
  }

  /// Whether the name at `start` contains a word in `endings`, as `commitIndex` does.
  private static func resumesMessage(_ text: [UInt8], at start: Int) -> Bool {
    let word = text[start...].prefix { $0.isLetter || $0 == UInt8(ascii: "_") }
    return Phrase(text: String(decoding: word, as: UTF8.self)).has(endings)
  }
}
