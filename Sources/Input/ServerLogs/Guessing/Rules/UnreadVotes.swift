import TraceEvents
import TraceReading

/// Watches the lines that print a vote and were not checked, for one that would be a second vote in a term.
///
/// `S2 <- S1, currentTerm:1 votedFor:1 args:…` may show the vote of the term before, so it is not read. Other lines may have
/// been checked as votes, but they need not show each one.
struct UnreadVotes {
  /// The places of the values in the lines of one shape.
  private struct Layout {
    let server: Int?
    let group: Int?
    let term: Int
    let candidate: Int
    let pattern: String
  }

  private struct Voter: Hashable {
    let name: String?
    let group: String?
  }

  private struct Vote {
    let term: String
    /// Nil while the line only repeats the vote of the term before.
    var candidate: String?
    let earlierCandidate: String?
  }

  private var layouts = DigestTable<Layout?>()
  private var votes: [Voter: Vote] = [:]

  mutating func endCluster() { votes = [:] }

  /// The pattern for `--line`; nil unless the line changes its server's vote within a term.
  mutating func pattern(ofSecondVote line: GuessedLine, readBy rule: LineRule?, _ logs: UnknownLogs)
    -> String?
  {
    guard let layout = layout(of: line, readBy: rule, logs.style), let term = line.pieces[layout.term].value,
      let printed = line.pieces[layout.candidate].value,
      case let candidate = logs.directory.name(printed, logs.style), logs.directory.names.contains(candidate)
    else { return nil }
    let voter = Voter(
      name: layout.server.flatMap { line.pieces[$0].value },
      group: layout.group.flatMap { line.pieces[$0].value })
    return changes(voteOf: voter, in: term, to: candidate) ? layout.pattern : nil
  }

  private mutating func changes(voteOf voter: Voter, in term: String, to candidate: String) -> Bool {
    if votes.count == RuleBook.shapeCountMaximum { votes = [:] }
    let latest = votes[voter]
    var vote = Vote(term: term, earlierCandidate: latest?.candidate ?? latest?.earlierCandidate)
    if let latest, latest.term == term { vote = latest }
    defer { votes[voter] = vote }
    guard let given = vote.candidate else {
      if candidate != vote.earlierCandidate { vote.candidate = candidate }
      return false
    }
    return given != candidate
  }

  private mutating func layout(of line: GuessedLine, readBy rule: LineRule?, _ style: LogStyle) -> Layout? {
    if let known = layouts[line.shape.digest] { return known }
    guard layouts.count < RuleBook.shapeCountMaximum else { return nil }
    let isRead = rule?.slots.contains(.field(.state(.votedFor, .after))) == true
    let layout = isRead ? nil : Self.newLayout(of: line, style)
    layouts.insert(layout, for: line.shape.digest)
    return layout
  }

  private static func newLayout(of line: GuessedLine, _ style: LogStyle) -> Layout? {
    guard let likely = LikelyStep(.vote, line, style) else { return nil }
    let meaning = LineMeaning(line, style: style)
    guard let candidate = meaning.reportedVote, let term = likely.place(of: "term") else { return nil }
    return Layout(
      server: meaning.server, group: style.namesGroups ? meaning.groupPlace : nil, term: term,
      candidate: candidate, pattern: likely.pattern)
  }
}
