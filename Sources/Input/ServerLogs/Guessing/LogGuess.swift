import TraceEvents
package import TraceIO
import TraceReading

/// Decides from a sample whether a text that no mapping describes is a log of Raft, and how to read it.
package struct LogGuess {
  /// The format of such logs, which `GuessingLogReader` reads; it has no rules.
  package static let format: LogMapping = {
    var parts = MappingParts(
      name: "guess", title: "any other log of Raft: a guess from its wording or its field names")
    parts.dialect.isGuess = true
    return LogMapping(parts, isFromKnownSystem: false)
  }()

  private static let labSampleLength = 16 << 10

  /// Whether the text is a log of Raft or the output of a lab's tester, rather than prose, code or another log.
  package let isRaftLog: Bool
  /// Whether the text is a log with terms, as that of a follower which took part in no election.
  package let showsTerms: Bool
  /// Whether the text is a log of another program with warnings or errors, of which a report can give a digest.
  package let hasErrors: Bool

  /// Looks at the first bytes without consuming them, and at more if those show no election.
  package init(_ lines: LineReader, lexicon: Lexicon = Lexicon()) {
    var evidence = LogEvidence(LogSample.firstLines(of: lines), lexicon)
    var hasErrors = !evidence.showsRaftLog && LogEvidence.hasErrors(lines.prefix(LineReader.probeLength))
    if !evidence.showsRaftLog, let later = LogSample.laterLines(of: lines) {
      evidence = LogEvidence(later, lexicon)
      hasErrors = hasErrors || LogEvidence.hasErrors(lines.prefix(LogSample.longLength))
    }
    isRaftLog = evidence.showsRaftLog
    showsTerms = evidence.printsTerms
    self.hasErrors = hasErrors
  }

  /// Whether a text begins with output of the tester of MIT's Raft lab.
  package static func isLabOutput(_ lines: LineReader) -> Bool {
    var tests = TesterOutput()
    for line in lines.prefix(labSampleLength).split(separator: UInt8(ascii: "\n")) {
      tests.consider(line.span, line: 0)
    }
    return tests.isLabOutput
  }

  /// Whether two files are named after different servers, and their text has no timestamp that would tell them apart.
  package static func mayBeOfTwoServers(_ text: [UInt8], _ path: String, _ other: String) -> Bool {
    let numbers = Set([path, other].compactMap(ServerName.number(ofPath:)))
    let lines = text.split(separator: UInt8(ascii: "\n"))
    return numbers.count == 2
      && LogSample(lines, names: []).lines.allSatisfy { !$0.hasTimestamp && $0.fields[.server] == nil }
  }

  /// Whether a log has timestamps without fractions of a second, and no line that may show the state of Raft.
  package static func isQuiet(_ text: [UInt8]) -> Bool {
    let lines = text.nonEmptyLines
    let times = lines.compactMap { LineHeader.timestamp(of: $0.span)?.nanoseconds }
    return !times.isEmpty && times.allSatisfy { $0 % 1_000_000_000 == 0 }
      && !lines.contains { RaftWords.mayShowState($0.span) }
  }
}
