/// A part of a message: text that all lines of its shape have, or a value that varies.
enum MessagePiece: Hashable, Sendable {
  case text(String)
  case number(String)
  /// A name, an address or another value with digits in it.
  case word(String)
  /// The contents of a list of any length, such as log entries.
  case list
  /// The command of an entry that is applied or committed, which may be any text.
  case command(String)

  /// The value; nil for text and lists.
  var value: String? {
    switch self {
    case .text, .list: nil
    case .number(let value), .word(let value), .command(let value): value
    }
  }

  var isCommand: Bool {
    if case .command = self { true } else { false }
  }

  var isNumber: Bool {
    if case .number = self { true } else { false }
  }
}

/// The value of a key in a JSON or logfmt line.
typealias KeyedPiece = (key: String, value: MessagePiece)
