import TraceEvents

/// A line pattern of literal text and placeholders (holes): `{server:hex} became leader at term {currentTerm}`.
struct Template: Hashable, Sendable {
  /// What a capture is used for.
  enum Target: Hashable, Sendable {
    case ignored
    case field(MappingField)
    /// An alias of the server that the field names on the same line.
    case alias(of: MappingField)
    /// A display name of the server that the field names; it is not used for identity.
    case title(of: MappingField)
    /// A value that is kept for later lines of the server.
    case variable(Int)
    /// A value that must equal the variable, as set by the server's earlier lines.
    case equal(variable: Int)
    /// In a line's shape: the process ID of the server, or of one of its groups.
    case processID(isPerGroup: Bool)
    /// In a line's shape: the line's sequence number within its process, starting at 1.
    case sequence
    /// In a line's prefix: the program or the host that the line is from.
    case source
    /// The members of a cluster, each in one of these forms.
    case members([Template])
    /// The cluster of the line's server.
    case cluster
    /// In a line's prefix: the message.
    case message
    /// In a line's prefix: any text, with the whole line used as the message.
    case line
    /// In a line's prefix: `key=value` pairs up to the end.
    case pairs
  }

  struct Placeholder: Hashable, Sendable {
    let target: Target
    let type: PlaceholderType
  }

  /// A range of `literals`, or a placeholder if `placeholder` is not negative.
  struct Part: Hashable, Sendable, BitwiseCopyable {
    let start: Int32
    let end: Int32
    let placeholder: Int32
    let taking: Taking
    /// Where the placeholder's value must end if the placeholder is at the end of the template.
    var syntax = ValueSyntax.any

    var isPlaceholder: Bool { placeholder >= 0 }
  }

  /// What text a placeholder consumes: a summary of `PlaceholderType` that is copied without reference counting.
  enum Taking: UInt8, Sendable, BitwiseCopyable {
    case digits, hexadecimal, word, wordOrNothing, text, rest, date
    /// The matcher must consult the full `PlaceholderType`.
    case other
  }

  private(set) var literals: [UInt8] = []
  private(set) var parts: [Part] = []
  private(set) var placeholders: [Placeholder] = []

  /// Whether any text may come before the first fixed words.
  var beginsWithPlaceholder: Bool { parts.first?.isPlaceholder ?? false }

  /// Whether a placeholder must equal a variable.
  var isConditional: Bool {
    placeholders.contains { if case .equal = $0.target { true } else { false } }
  }

  /// Whether the template ends in a literal or a quoted string, so that its last value cannot have been truncated.
  var endsInFixedText: Bool {
    guard let last = parts.last else { return true }
    return !last.isPlaceholder
      || (placeholders[Int(last.placeholder)].type.element == .quoted
        && !placeholders[Int(last.placeholder)].type.isList)
  }

  /// Whether every value that is used is followed by fixed text, so that only ignored text can be missing at the end.
  var delimitsAllValues: Bool {
    endsInFixedText
      || parts.count > 1 && placeholders.last?.target == .ignored && !parts[parts.count - 2].isPlaceholder
  }

  mutating func append(literal: [UInt8]) {
    guard !literal.isEmpty else { return }
    parts.append(
      Part(
        start: Int32(literals.count), end: Int32(literals.count + literal.count), placeholder: -1,
        taking: .other))
    literals += literal
  }

  mutating func append(_ placeholder: Placeholder) {
    parts.append(
      Part(
        start: 0, end: 0, placeholder: Int32(placeholders.count), taking: Taking(placeholder.type),
        syntax: ValueSyntax(placeholder)))
    placeholders.append(placeholder)
  }

  /// Resolves the placeholders' fields for a rule's events; see `MappingField.meant(for:)`.
  mutating func settleFields(for events: [EventName]) {
    for i in placeholders.indices {
      switch placeholders[i].target {
      case .field(let field):
        placeholders[i] = Placeholder(target: .field(field.meant(for: events)), type: placeholders[i].type)
      case .alias(let field):
        placeholders[i] = Placeholder(
          target: .alias(of: field.meant(for: events)), type: placeholders[i].type)
      case .title(let field):
        placeholders[i] = Placeholder(
          target: .title(of: field.meant(for: events)), type: placeholders[i].type)
      case .ignored, .variable, .equal, .processID, .sequence, .source, .members, .cluster, .message, .line,
        .pairs:
        break
      }
    }
  }

  /// The literal text of a part; empty for a hole.
  func literal(_ part: Part) -> ArraySlice<UInt8> { literals[Int(part.start)..<Int(part.end)] }
}

extension Template.Taking {
  fileprivate init(_ type: PlaceholderType) {
    guard !type.isList else {
      self = .other
      return
    }
    self =
      switch type.element {
      case .int, .decimalAsHex: .digits
      case .hex: .hexadecimal
      case .word: type.mayBeNobody ? .wordOrNothing : .word
      case .text: .text
      case .rest: .rest
      case .date: .date
      case .quoted, .seconds, .milliseconds, .microseconds, .nanoseconds, .duration, .table: .other
      }
  }
}
