import TraceEvents

/// A part of a message: text that all lines of its shape have, or a value that varies.
enum MessagePiece: Hashable, Sendable {
  case text(String)
  case number(String)
  /// A name, an address or another value with digits in it.
  case word(String)
  /// The name of a server that has no digits, such as `alice` or `B`.
  case name(String)
  /// The contents of a list of any length, such as log entries.
  case list
  /// Any text: the command of an entry, or the value of a field without a known meaning.
  case command(String)

  /// The value; nil for text and lists.
  var value: String? {
    switch self {
    case .text, .list: nil
    case .number(let value), .word(let value), .name(let value), .command(let value): value
    }
  }

  var text: String? {
    if case .text(let text) = self { text } else { nil }
  }

  var isCommand: Bool {
    if case .command = self { true } else { false }
  }

  var isNumber: Bool {
    if case .number = self { true } else { false }
  }
}

/// The pieces of one message; the index of a value is called its place.
extension [MessagePiece] {
  /// What all messages that differ only in their values have in common.
  var shape: String {
    var shape = ""
    for piece in self {
      switch piece {
      case .text(let text): shape += text
      case .number: shape += "\u{0}n"
      case .word: shape += "\u{0}w"
      case .name: shape += "\u{0}s"
      case .command: shape += "\u{0}c"
      case .list: shape += "\u{0}l"
      }
    }
    return shape
  }

  /// The message without the contents of its lists.
  var text: String { map { $0.text ?? $0.value ?? "" }.joined() }

  /// The text directly before a value.
  func text(before place: Int) -> String { place > 0 ? self[place - 1].text ?? "" : "" }

  /// The place of a word that follows a value with only punctuation between them: `[n1 - orders]`.
  func tag(after place: Int) -> Int? {
    guard place + 2 < count, case .word = self[place + 2] else { return nil }
    return text(before: place + 2).contains(where: \.isLetter) ? nil : place + 2
  }

  /// Appends pieces, and joins texts that touch.
  mutating func add(_ pieces: [MessagePiece]) {
    for piece in pieces {
      if let earlier = last?.text, let text = piece.text {
        self[count - 1] = .text(earlier + text)
      } else {
        append(piece)
      }
    }
  }

  /// Whether two numbers are the old and the new value of a change: `4 -> 5`, `from 4 to 5`.
  func isChange(from first: Int, to second: Int) -> Bool {
    guard second == first + 2, first >= 0, self[first].isNumber, self[second].isNumber else { return false }
    let gap = text(before: second)
    if gap == " to " { return text(before: first).hasSuffix("from ") }
    return ["->", "=>", "-->", "~>", "\u{2192}"].contains(gap.filter { $0 != " " })
  }

  /// Whether a number is negative, and so not a term, an index or a server: `commitIndex=-1`, but not the 2 in `1-2`.
  func isNegative(_ place: Int) -> Bool {
    let text = text(before: place)
    guard self[place].isNumber, text.hasSuffix("-") else { return false }
    return text.utf8.dropLast().last.map { !$0.isWordByte && !$0.isOne(of: "-<") } ?? (place == 1)
  }
}
