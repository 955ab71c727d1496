/// Decides from a sample whether a text that no mapping describes is a log of Raft, and how to read it.
package struct LogGuess {
  /// The format of such logs, which `GuessingLogReader` reads; it has no rules.
  package static let format: LogMapping = {
    var parts = MappingParts(
      name: "guess", title: "any other log of Raft: a guess from its wording, never a verdict")
    parts.dialect.isGuess = true
    return LogMapping(parts, isFromKnownSystem: false)
  }()

  /// A longer sample is taken if the first bytes show no election.
  private static let sampleLengths = [LineReader.probeLength, 16 * LineReader.probeLength]
  private static let labSampleLength = 16 << 10

  let style: LogStyle
  /// Whether the text is a log of Raft or the output of a lab's tester, rather than prose, code or another log.
  package let isRaftLog: Bool
  /// Whether the text is a log with terms, as that of a follower which took part in no election.
  package let showsTerms: Bool
  /// Whether the text is a log of any program with warnings or errors, of which a report can give a digest.
  package private(set) var hasErrors: Bool

  /// Looks at the first bytes without consuming them.
  package init(_ lines: LineReader) {
    var sample = lines.prefix(Self.sampleLengths[0])
    self.init(sample, isWhole: sample.count < Self.sampleLengths[0])
    guard !isRaftLog, sample.count == Self.sampleLengths[0], !BinaryContent.begins(sample[...]) else {
      return
    }
    sample = lines.prefix(Self.sampleLengths[1])
    let hadErrors = hasErrors || LogEvidence.hasErrors(sample)
    defer { hasErrors = hadErrors }
    // Try again with only the lines of the longer sample that have a Raft word.
    let relevant = sample.split(separator: UInt8(ascii: "\n")).filter { RaftWords.occur(in: $0.span) }
    self.init(
      Array(relevant.joined(separator: [UInt8(ascii: "\n")]).prefix(Self.sampleLengths[0])), isWhole: false)
  }

  /// Whether a text begins with output of the tester of MIT's Raft lab.
  package static func isLabOutput(_ lines: LineReader) -> Bool {
    var tests = TesterOutput()
    for line in lines.prefix(labSampleLength).split(separator: UInt8(ascii: "\n")) {
      tests.consider(line.span, line: 0)
    }
    return tests.isLabOutput
  }

  /// Whether a log has timestamps without fractions of a second, and no line that may show the state of Raft.
  package static func isQuiet(_ text: [UInt8]) -> Bool {
    let lines = text.nonEmptyLines
    let times = lines.compactMap { LineHeader.timestamp(of: $0.span)?.nanoseconds }
    return !times.isEmpty && times.allSatisfy { $0 % 1_000_000_000 == 0 }
      && !lines.contains { RaftWords.mayShowState($0.span) }
  }

  private init(_ sample: [UInt8], isWhole: Bool) {
    var survey = LogStyle.Survey()
    var tests = TesterOutput(expectsTests: true)
    var lines: [(line: GuessedLine, text: [UInt8])] = []
    for text in sample.split(separator: UInt8(ascii: "\n")).dropLast(isWhole ? 0 : 1) {
      let text = Array(text)
      switch tests.consider(text.span, line: 0) {
      case .beginsTest: survey.beginCluster()
      case .tester: break
      case .other:
        lines.append((GuessedLine(text.span), text))
        if RaftWords.mayShowState(text.span) { survey.add(lines[lines.count - 1].line.pieces) }
      }
    }
    style = survey.style
    var evidence = LogEvidence(style: style)
    for (line, text) in lines { evidence.add(line, text: text) }
    isRaftLog = tests.isLabOutput || evidence.showsRaftLog
    showsTerms = evidence.printsTerms
    hasErrors = LogEvidence.hasErrors(sample)
  }
}
