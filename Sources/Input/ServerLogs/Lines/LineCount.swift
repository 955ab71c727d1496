import TraceEvents
import TraceIO
import TraceReading

/// Counts what became of a file's lines, above all those that yield no event although they are about Raft.
struct LineCount {
  var tally = ReadingTally()
  /// How many lines the older files of the log have.
  private(set) var offset = 0
  /// The number of the latest line; it decreases in a file that is read in reverse.
  var latestLine = 0
  private var unwrapping: Unwrapping
  private var leaderLines = LeaderLines()
  private var skippedLinesOfOlderFile = false
  private let mapping: LogMapping
  /// Built when the first unreadable line has to be searched.
  private lazy var electionPhrases = ElectionPhrases(mapping)

  init(of lines: LineReader, _ mapping: LogMapping) {
    unwrapping = lines.unwrapping
    self.mapping = mapping
  }

  /// Whether a line about Raft was skipped, in this file or an older one of the log.
  var hasSkippedLines: Bool {
    tally.linesWithoutServer + tally.linesOnlyInCopy > 0 || skippedLinesOfOlderFile
  }

  /// Begins the count of the file that continues the log.
  mutating func continueLog(in lines: LineReader, isPartial: Bool) {
    offset += max(tally.lines, latestLine)
    tally = ReadingTally()
    latestLine = 0
    unwrapping = lines.unwrapping
    skippedLinesOfOlderFile = isPartial
  }

  /// Drops a line of the log that matches a rule but whose server is unknown.
  mutating func drop(_ number: Int, of rule: MappingRule) {
    tally.linesWithoutServer += 1
    if rule.isAboutElection { addUnread(.noServer, max(number - offset, 1)) }
  }

  mutating func noteAssumedStart(at number: Int) {
    guard tally.assumedStarts.count < ReadingTally.assumedStartMaximum else { return }
    tally.assumedStarts.append(max(number - offset, 1))
  }

  /// Skips a line from a period that an earlier file of the log covers.
  mutating func skipOverlap(
    _ bytes: Span<UInt8>, _ line: LineReader.Line, _ novelty: FileSeams.Novelty, _ matcher: inout LineMatcher
  ) {
    if novelty == .copy { return tally.repeatedLines += 1 }
    guard case .rule(_, let pattern)? = (try? matcher.matchBeforeBlanks(bytes))?.outcome else { return }
    tally.linesOnlyInCopy += 1
    let events = mapping.rules[mapping.patterns[pattern].rule].events
    if events.contains(where: { $0.name != .troubleReported }) { addUnread(.onlyInCopy, line.number) }
  }

  mutating func skipTruncated(_ bytes: Span<UInt8>, _ line: LineReader.Line) {
    tally.cutLines += 1
    noteUnread(bytes, line, .truncated)
  }

  /// Counts a line that matches no specific rule if it is an election message with appended text, or like a vote.
  mutating func noteIfExtended(_ message: Span<UInt8>, _ line: LineReader.Line) {
    let number = max(line.number, 1)
    if electionPhrases.isExtended(message) { return addUnread(.unknownFormat, number) }
    guard mapping.isFromKnownSystem, electionPhrases.resemblesVote(message) else { return }
    if electionPhrases.showsVote(message) { return addUnread(.unknownFormat, number) }
    tally.unreadSteps.note(line: unwrapping.line(of: number), isAboutVote: true)
  }

  /// Counts a line that could not be read if it has the words of one of the mapping's election rules.
  mutating func noteUnread(_ bytes: Span<UInt8>, _ line: LineReader.Line, _ cause: UnreadElectionLines.Cause)
  {
    if electionPhrases.occur(in: bytes) { addUnread(cause, line.number) }
  }

  private mutating func addUnread(_ cause: UnreadElectionLines.Cause, _ number: Int) {
    tally.unreadElectionLines.add(cause, line: unwrapping.line(of: number))
  }

  /// Counts the latest line if it is about applying, committing or voting and a user's mapping does not read that.
  ///
  /// A rule without an event declares a line irrelevant; a catch-all rule that captures only the term does not.
  mutating func noteIfUnread(
    _ line: Span<UInt8>, number: Int, _ outcome: LineMatcher.Outcome, _ reading: LineReading,
    _ matcher: LineMatcher
  ) {
    if tally.skippedLeaderLine == nil, leaderLines.kind(of: line) != .none {
      tally.skippedLeaderLine = unwrapping.line(of: number)
    }
    if case .rule(_, let first) = outcome, reading != .noRule {
      let pattern = mapping.patterns[first]
      let literals = pattern.template.literals
      let events = mapping.rules[pattern.rule].events
      guard events.count == 1, events[0].name == .observed, !pattern.template.endsInFixedText,
        !RaftWords.mentionsCheckedStep(literals.span)
      else { return }
    }
    // The keys of a structured line are not part of its message.
    let message = outcome.shape.flatMap { matcher.withMessage($0, line) { $0.copied } } ?? line.copied
    guard RaftWords.mentionsCheckedStep(message.span), !tally.tests.latestIsFromTester else { return }
    tally.unreadSteps.note(line: number, isAboutVote: !RaftWords.mentionsApplyOrCommit(message.span))
  }
}
