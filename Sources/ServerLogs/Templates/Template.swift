/// A line as a mapping shows it: literal text and holes in turn.
///
/// `{server:hex} became leader at term {currentTerm}`
struct Template: Hashable, Sendable {
  /// What a hole's text is used for.
  enum Target: Hashable, Sendable {
    case ignored
    case field(MappingField)
    /// Another name of the server that the field names on the same line.
    case alias(of: MappingField)
    /// A name for people of the server that the field names: it tells nobody apart.
    case title(of: MappingField)
    /// A value that is kept for later lines of the server.
    case variable(Int)
    /// What must be the value that earlier lines of the server have left in the variable.
    case equal(variable: Int)
    /// In a line's shape: what tells the processes apart that a server ran as, or each of its groups.
    case life(isOfGroup: Bool)
    /// In a line's shape: the number that the process has given the line, from 1 on.
    case sequence
    /// In a line's prefix: the program or the host that the line is from.
    case source
    /// The members of a cluster, each in one of these forms.
    case members([Template])
    /// The cluster that the line's server is of.
    case cluster
    /// In a line's prefix: where the message stands.
    case message
    /// In a line's prefix: any text, where the whole line is the message.
    case line
    /// In a line's prefix: `key=value` pairs up to the end.
    case pairs
  }

  struct Hole: Hashable, Sendable {
    let target: Target
    let type: HoleType
  }

  /// A piece of the line: a place in `literals`, or a hole where `hole` is not negative.
  struct Part: Hashable, Sendable, BitwiseCopyable {
    let start: Int32
    let end: Int32
    let hole: Int32
    /// What the hole takes, where that can be said without a table or a list.
    let taking: Taking
    var syntax = ValueSyntax.any

    var isHole: Bool { hole >= 0 }
  }

  /// What a hole takes, without anything that must be counted while it is copied.
  enum Taking: UInt8, Sendable, BitwiseCopyable {
    case digits, hexadecimal, word, wordOrNothing, text, rest, date
    /// What `HoleType` says.
    case other
  }

  private(set) var literals: [UInt8] = []
  private(set) var parts: [Part] = []
  private(set) var holes: [Hole] = []

  /// Whether the template is one fixed text.
  var isLiteral: Bool { holes.isEmpty }

  /// Whether any text may come before the first fixed words.
  var beginsWithHole: Bool { parts.first?.isHole ?? false }

  /// Whether a hole must equal what earlier lines have told.
  var isConditional: Bool {
    holes.contains { if case .equal = $0.target { true } else { false } }
  }

  /// Whether a text that matches cannot be the begin of a longer one with another value in a hole.
  var endsInFixedText: Bool {
    guard let last = parts.last else { return true }
    return !last.isHole
      || (holes[Int(last.hole)].type.element == .quoted && !holes[Int(last.hole)].type.isList)
  }

  /// Whether every value that is used is followed by fixed text, so that only ignored text can be missing at the end.
  var delimitsAllValues: Bool {
    endsInFixedText || parts.count > 1 && holes.last?.target == .ignored && !parts[parts.count - 2].isHole
  }

  mutating func append(literal: [UInt8]) {
    guard !literal.isEmpty else { return }
    parts.append(
      Part(
        start: Int32(literals.count), end: Int32(literals.count + literal.count), hole: -1, taking: .other))
    literals += literal
  }

  mutating func append(_ hole: Hole) {
    parts.append(
      Part(start: 0, end: 0, hole: Int32(holes.count), taking: Taking(hole.type), syntax: ValueSyntax(hole)))
    holes.append(hole)
  }

  /// Makes of the fields that holes fill those that are meant for a rule's events.
  mutating func settleFields(for events: [EventName]) {
    for i in holes.indices {
      switch holes[i].target {
      case .field(let field):
        holes[i] = Hole(target: .field(field.meant(for: events)), type: holes[i].type)
      case .alias(let field):
        holes[i] = Hole(target: .alias(of: field.meant(for: events)), type: holes[i].type)
      case .title(let field):
        holes[i] = Hole(target: .title(of: field.meant(for: events)), type: holes[i].type)
      case .ignored, .variable, .equal, .life, .sequence, .source, .members, .cluster, .message, .line,
        .pairs:
        break
      }
    }
  }

  /// The literal text of a part; empty for a hole.
  func literal(_ part: Part) -> ArraySlice<UInt8> { literals[Int(part.start)..<Int(part.end)] }
}

extension Template.Taking {
  fileprivate init(_ type: HoleType) {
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
