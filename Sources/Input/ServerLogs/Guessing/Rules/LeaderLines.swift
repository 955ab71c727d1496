import TraceEvents

/// Finds the lines that a guess would read as a leader's, in a log that a user's mapping reads.
struct LeaderLines {
  enum Kind: Comparable {
    case none
    /// The line shows that some server leads.
    case shown
    /// The line says that its own server becomes leader.
    case announced
  }

  /// The answers so far, by a hash of the line without its digits.
  private var known: [UInt64: Kind] = [:]
  private let splitter = LineSplitter(names: [])

  /// Past `RuleBook.shapeCountMaximum` different lines, a new one counts as none.
  mutating func kind(of text: Span<UInt8>) -> Kind {
    guard RaftWords.mayShowLeader(text) else { return .none }
    var hash: UInt64 = 0
    for i in text.indices where !text[i].isDigit { hash = hash &* 1_099_511_628_211 ^ UInt64(text[i]) }
    if let kind = known[hash] { return kind }
    guard known.count < RuleBook.shapeCountMaximum else { return .none }
    let kind = splitter.split(text).map(Self.kind).max() ?? .none
    known[hash] = kind
    return kind
  }

  private static func kind(of line: GuessedLine) -> Kind {
    guard let rule = LineMeaning(line, style: LogStyle(announcesLeaders: true)).rule else { return .none }
    guard rule.role == .leader else { return rule.events[0].name == .leaderObserved ? .shown : .none }
    return rule.events[0].name == .roleChanged ? .announced : .shown
  }
}
