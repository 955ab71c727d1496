/// What text a placeholder matches, and how that text becomes a value.
struct PlaceholderType: Hashable, Sendable {
  /// The type of a placeholder, or of each element of a list.
  enum Element: Hashable, Sendable {
    /// Decimal digits.
    case int
    /// A server ID in hexadecimal; leading zeros are ignored.
    case hex
    /// A server in decimal digits that other lines show in hexadecimal.
    case decimalAsHex
    /// Non-empty text up to a space or the next literal.
    case word
    /// Text in quotation marks, which are part of the match.
    case quoted
    /// Text up to the next literal; it may contain spaces or be empty.
    case text
    /// Up to the end of the line.
    case rest
    /// A date with a time of day, in ISO 8601 or a similar format.
    case date
    /// Unix time, with an optional fraction.
    case seconds, milliseconds, microseconds, nanoseconds
    /// A duration with units, such as `1m2.5s` or `102.3ms`.
    case duration
    /// One of the words of a table.
    case table(ValueTable)
  }

  var element: Element
  /// Whether `0`, `none` and the like, or empty text, mean "no server".
  var mayBeNobody = false
  /// Whether the text is one or more elements separated by spaces or commas.
  var isList = false

  /// The built-in types, by their names in a mapping.
  static let named: [(name: String, element: Element)] = [
    ("int", .int), ("hex", .hex), ("decimalAsHex", .decimalAsHex), ("word", .word), ("quoted", .quoted),
    ("text", .text), ("rest", .rest), ("date", .date), ("seconds", .seconds),
    ("milliseconds", .milliseconds), ("microseconds", .microseconds), ("nanoseconds", .nanoseconds),
    ("duration", .duration),
  ]

  /// Whether the text is self-delimiting, so that any literal or placeholder can follow.
  var isSelfDelimiting: Bool {
    switch element {
    case .quoted, .table: !isList
    case .int, .hex, .decimalAsHex, .word, .text, .rest, .date, .seconds, .milliseconds, .microseconds,
      .nanoseconds, .duration:
      false
    }
  }

  /// Whether the matched text can be converted to a value of this kind.
  func gives(_ kind: FieldKind) -> Bool {
    switch kind {
    case .servers: return isList && givesServer
    case .number: return !isList && element == .int
    case .server, .serverOrNobody: return !isList && givesServer
    case .group, .name, .detail, .digest: return !isList && !mayBeNobody && givesText
    case .time: return !isList && givesTime && element != .duration
    case .duration: return !isList && givesTime && element != .date
    case .boolean, .role, .messageType, .action, .outcome, .trouble:
      if case .table(let table) = element { return !isList && table.kind == kind }
      return false
    }
  }

  private var givesServer: Bool {
    switch element {
    case .hex, .decimalAsHex, .word, .quoted, .text: true
    case .int, .rest, .date, .seconds, .milliseconds, .microseconds, .nanoseconds, .duration, .table: false
    }
  }

  private var givesText: Bool {
    switch element {
    case .int, .hex, .word, .quoted, .text, .rest: true
    case .decimalAsHex, .date, .seconds, .milliseconds, .microseconds, .nanoseconds, .duration, .table: false
    }
  }

  private var givesTime: Bool {
    switch element {
    case .date, .seconds, .milliseconds, .microseconds, .nanoseconds, .duration: true
    case .int, .hex, .decimalAsHex, .word, .quoted, .text, .rest, .table: false
    }
  }
}

/// A system's words for the cases of an enumeration, such as `StateLeader` for the leader role.
struct ValueTable: Hashable, Sendable {
  struct Entry: Hashable, Sendable {
    let word: [UInt8]
    let value: UInt64
  }

  let kind: FieldKind
  /// The longest words first, so that no word hides a longer one.
  let entries: [Entry]

  init(kind: FieldKind, words: [(word: String, value: UInt64)]) {
    self.kind = kind
    entries = words.map { Entry(word: Array($0.word.utf8), value: $0.value) }
      .sorted { $0.word.count > $1.word.count }
  }
}
