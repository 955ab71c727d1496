import TraceEvents

/// Watches the leaders in lines that name no server, for a sign that the log is of several servers.
struct NamelessWins {
  private var win: (term: UInt64, shape: Int, group: GroupID)?
  /// The latest leader's line that begins with a number in brackets, which may be a server or a time.
  private var tagged: (term: UInt64, tag: [UInt8], group: GroupID)?

  /// Whether a term is won a second time in the same words, or is led under a second tag.
  ///
  /// - Parameter currentTerm: the term of the earlier lines.
  mutating func suggestSeveralServers(
    _ event: LineEvent, _ context: LineContext, in line: GuessedLine, of group: GroupID, currentTerm: UInt64?
  ) -> Bool {
    if event.name == .start {
      win = nil
      tagged = nil
    }
    let wins = event.role(.event(.role)) == .leader
    guard wins || event.role(.state(.role, .after)) == .leader else { return false }
    var isRepeated = false
    if wins, let term = context.highestTerm {
      isRepeated = win.map { $0 == (term, context.shape, group) } ?? false
      win = (term, context.shape, group)
    }
    guard let tag = Self.tag(of: line.text), let term = context.highestTerm ?? currentTerm else {
      return isRepeated
    }
    defer { tagged = (term, tag, group) }
    return isRepeated || tagged.map { ($0.term, $0.group) == (term, group) && $0.tag != tag } == true
  }

  /// The number in `[2] …`.
  private static func tag(of text: [UInt8]) -> [UInt8]? {
    let digits = text.dropFirst().prefix(while: \.isDigit)
    let isTag = text.first == UInt8(ascii: "[") && text.dropFirst(digits.count + 1).first == UInt8(ascii: "]")
    return isTag && !digits.isEmpty ? Array(digits) : nil
  }
}
