/// Counts the lines that yield no event although they are about Raft.
extension TextLogReader {
  /// Drops a line that matches a rule but whose server is unknown.
  mutating func dropLine(_ number: Int, rule: Int) {
    tally.linesWithoutServer += 1
    guard matcher.mapping.rules[rule].isAboutElection else { return }
    tally.unreadElectionLines.add(.noServer, line: lines.unwrapping.line(of: max(number - lineOffset, 1)))
  }

  /// Skips a line from a period that an earlier file of the log covers.
  mutating func skipOverlap(_ bytes: Span<UInt8>, _ line: LineReader.Line, _ novelty: FileSeams.Novelty) {
    if novelty == .copy { return tally.repeatedLines += 1 }
    guard case .rule(_, let pattern)? = (try? matcher.matchBeforeBlanks(bytes))?.outcome else { return }
    tally.linesOnlyInCopy += 1
    let events = matcher.mapping.rules[matcher.mapping.patterns[pattern].rule].events
    guard events.contains(where: { $0.name != .troubleReported }) else { return }
    tally.unreadElectionLines.add(.onlyInCopy, line: lines.unwrapping.line(of: line.number))
  }

  mutating func skipTruncated(_ bytes: Span<UInt8>, _ line: LineReader.Line) {
    tally.cutLines += 1
    noteUnread(bytes, line, .truncated)
  }

  /// Counts a line that matches no specific rule if it is an election message with appended text.
  mutating func noteExtendedMessage(_ bytes: Span<UInt8>, shape: Int, line: Int) {
    if electionPhrases == nil { electionPhrases = ElectionPhrases(matcher.mapping) }
    guard matcher.withMessage(shape, bytes, { electionPhrases?.isExtended($0) == true }) == true else {
      return
    }
    tally.unreadElectionLines.add(.unknownFormat, line: lines.unwrapping.line(of: max(line - lineOffset, 1)))
  }

  /// Counts a line that could not be read if it has the words of one of the mapping's election rules.
  mutating func noteUnread(_ bytes: Span<UInt8>, _ line: LineReader.Line, _ cause: UnreadElectionLines.Cause)
  {
    if electionPhrases == nil { electionPhrases = ElectionPhrases(matcher.mapping) }
    guard electionPhrases?.occur(in: bytes) == true else { return }
    tally.unreadElectionLines.add(cause, line: lines.unwrapping.line(of: line.number))
  }

  /// Counts the latest line if it is about applying, committing or voting and a user's mapping does not read that.
  ///
  /// A rule without an event declares a line irrelevant; a catch-all rule that captures only the term does not.
  mutating func noteIfUnread(_ line: Span<UInt8>, number: Int, _ outcome: LineMatcher.Outcome) {
    guard !matcher.mapping.isFromKnownSystem else { return }
    if case .rule(_, let first) = outcome, lastReading != .noRule {
      let pattern = matcher.mapping.patterns[first]
      let literals = pattern.template.literals
      let events = matcher.mapping.rules[pattern.rule].events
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
