import TraceEvents
import TraceIO
import TraceReading

/// What the lines of one shape mean, whether a guess proposed that or a mapping with `lines: auto` states it.
struct LineRule: Sendable {
  /// The use of one value of a line.
  enum Slot: Hashable, Sendable {
    case ignored
    case field(MappingField)
    /// A term that the server has seen, which need not be its own.
    case mention(Mention)

    var isTerm: Bool {
      guard case .field(let field) = self else { return self != .ignored }
      return field.isTerm
    }
  }

  /// The variables through which a line passes a term on to later lines.
  enum Mention: String, CaseIterable, Sendable {
    case term
    /// A term in a line about an election.
    case election
  }

  var slots: [Slot]
  var events: [EventRule]
  /// The index among the rules of its mapping.
  var number: Int?
  /// Whether the user has stated it for a part of a line.
  var isPart = false
  /// Whether `FieldSteps` has made it from the fields of one line, so that no template could stand for it.
  var isFromFields = false

  /// The constant that the first event gives to a field.
  func constant(_ field: MappingField) -> UInt64? {
    guard !events.isEmpty else { return nil }
    // Going by the indices avoids a copy of the event and of each setting.
    for i in events[0].settings.indices where events[0].settings[i].field == field {
      guard case .constant(let value) = events[0].settings[i].source else { return nil }
      return value
    }
    return nil
  }

  /// The role that the line's server takes or has.
  var role: Role? {
    if events.first?.name == .campaignStarted { return .candidate }
    return (constant(.event(.role)) ?? constant(.shownRole)).flatMap { Role(rawValue: UInt8($0)) }
  }

  /// Whether the line says what role its own server has.
  var showsRole: Bool {
    role != nil || slots.contains(.field(.shownRole)) || slots.contains(.field(.event(.role)))
  }

  var fieldCount: Int { slots.count { $0 != .ignored } }
  var hasTerm: Bool { slots.contains(where: \.isTerm) }

  /// Whether the rule reads no more than a server and a term.
  var onlyObserves: Bool { events.count == 1 && events[0].name == .observed }
}

/// A rule with the values of one line.
struct RuleMatch {
  /// What a line's fields show that no slot can hold, or whose meaning depends on the program's habits.
  struct Details {
    /// The values of a pattern's slots.
    var stated: [(meaning: FieldMeaning, value: PrintedValue)] = []
    var entries: [PrintedEntry]?
    var logLength: Int?
    /// The term beside an entry, which may be the entry's or the server's.
    var nearTerm: String?
    var rpc: UInt64?
    /// Whether a word says that its message is sent or received.
    var hasDirection = false
    /// Whether the index of a truncation may be the last that is kept.
    var isIndexOpen = false
    /// The fields that were read.
    var fields: [PrintedRecord.Field] = []
    /// The reply that the line shows after its request.
    var sequel: [RuleMatch] = []
  }

  var rule: LineRule
  var values: [String]
  var details = Details()

  subscript(field: MappingField) -> String? { rule.slots.firstIndex(of: .field(field)).map { values[$0] } }
}

extension MappingField {
  static let ownTerm = MappingField.state(.currentTerm, .after)
  static let shownRole = MappingField.state(.role, .after)

  var isIndex: Bool {
    switch self {
    case .event(let field): field == .index || field == .lastLogIndex
    case .message(let field): [.lastLogIndex, .prevLogIndex, .leaderCommit, .matchIndex].contains(field)
    case .state(let field, _): [.lastLogIndex, .commitIndex, .lastApplied].contains(field)
    case .time: false
    }
  }

  var describesLog: Bool { isIndex || self == .message(.lastLogTerm) || self == .message(.prevLogTerm) }

  var isTerm: Bool {
    switch self {
    case .state(let field, _): field == .currentTerm
    case .event(let field): field == .term
    case .message(let field): field == .term
    case .time: false
    }
  }
}
