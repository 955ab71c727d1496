extension InputFormat {
  /// The output of a tester beside a trace, of which only the results are read.
  static let tester = InputFormat.mapped(testerName)

  static let testerName = LogMapping(standingFor: "tester", title: "the output of `go test`, beside a trace")
}

/// Reads which tests passed and failed, and yields no event.
struct TesterReader: TraceReader {
  private static let batchLineCount = 4096

  let dialect = SourceDialect()
  private(set) var tally = ReadingTally()
  private let lines: LineReader

  init(_ lines: LineReader) {
    self.lines = lines
    tally.tests = TesterOutput(expectsTests: true)
  }

  /// Whether the first bytes of a file show a test.
  static func recognizes(_ prefix: [UInt8]) -> Bool {
    var tests = TesterOutput(expectsTests: true)
    for line in prefix.split(separator: UInt8(ascii: "\n")) { tests.consider(line.span, line: 0) }
    return tests.isLabOutput || tests.namesTests
      || tests.failures.contains { $0.test.hasPrefix("Test") }
  }

  mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    for _ in 0..<Self.batchLineCount {
      guard let line = try lines.next() else { return false }
      tally.lines = tally.lines + 1
      tally.linesWithoutEvents = tally.linesWithoutEvents + 1
      lines.withBytes(of: line) { _ = tally.tests.consider($0, line: line.number) }
    }
    return true
  }
}
