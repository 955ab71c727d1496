import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Copies of a line count once, and lines that are only equal count each time")
struct RepeatedLineTests {
  private func line(_ minute: Int, _ message: String) -> String {
    "2031-03-07 11:\(10 + minute):00.250000 I | raft: \(message)"
  }

  private func log(_ terms: ClosedRange<Int>, of server: String = "a1") -> [String] {
    terms.map { line($0, "\(server) became follower at term \($0)") }
  }

  /// More than is examined of data in memory before it is read.
  private func routine(count: Int = 1200, level: String = "I") -> [String] {
    let message = String(repeating: "x", count: 1_200_000 / count)
    return (0..<count).map { "2031-03-07 11:11:30.\(100_000 + $0) \(level) | \(message)" }
  }

  private func expect(
    _ lines: [String], events: Int, copies: Int, at place: SourceLocation = #_sourceLocation
  ) throws {
    let source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "all.log")
    let result = try TraceChecker.check(sources: [source])
    #expect(result.report.events == events, sourceLocation: place)
    #expect(result.files[0].tally.repeatedLines == copies, sourceLocation: place)
  }

  @Test(.long) func `Several overlaps after the examined lines`() throws {
    try expect(log(1...1) + routine() + log(2...6) + log(4...8) + log(3...9), events: 9, copies: 9)
  }

  @Test(.long) func `An overlap of more lines than are remembered`() throws {
    let first = log(1...1) + routine(count: 34_000, level: "W") + log(2...5)
    try expect(first + first[103...] + log(6...7), events: 7, copies: first.count - 103)
  }

  @Test func `A selection that is not recognized as a copy begins no lifetime`() throws {
    let start = "newRaft a1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"
    let election = [line(4, "a1 became leader at term 4")]
    let later = [start, "a1 switched to configuration voters=(161)"]
    let whole = log(0...0) + later.map { line(0, $0).replacing(".250", with: ".251") } + log(1...3) + election
    let selection = (log(0...3) + election).map { $0.replacing(".250000", with: ".250") }
    let source = ByteSource(bytes: Array((whole + selection).map { $0 + "\n" }.joined().utf8), name: "a.log")
    let result = try TraceChecker.check(sources: [source])
    #expect(result.files[0].tally.repeatedLines == 0)
    #expect(!result.diagnosis.warnings.contains { $0.kind == .clusterRecreated })
    #expect(result.diagnosis.statistics?.groups.flatMap(\.history.leaderships).count == 1)
  }

  @Test(.long) func `An overlap that lacks a line`() throws {
    try expect(log(1...1) + routine() + log(2...9) + log(3...5) + log(7...10), events: 10, copies: 6)
  }

  @Test(.long) func `An overlap that begins with a line of its own`() throws {
    let lines = log(2...9).map { $0.replacing(".250000", with: ".250001") }
    let second = [line(4, "listening")] + lines[2...]
    try expect(log(1...1) + routine() + lines + second, events: 9, copies: 6)
  }

  @Test(.long) func `A selection of the lines, appended to them`() throws {
    try expect(
      log(1...1) + routine() + log(2...9) + log(1...1) + log(4...4) + log(7...7), events: 9, copies: 3)
  }

  @Test func `A second server that begins with the same lines keeps them`() throws {
    let start = [line(0, "opening the store"), line(0, "listening")]
    try expect(start + log(1...4) + start + log(1...4, of: "b2"), events: 8, copies: 0)
  }

  @Test(arguments: [2, 3])
  func `Every line several times`(count: Int) throws {
    let lines = log(1...6) + log(6...9)
    try expect(lines, events: 10, copies: 0)
    try expect(lines.flatMap { repeatElement($0, count: count) }, events: 10, copies: 10 * (count - 1))
  }

  @Test func `A second agent that lags behind the first`() throws {
    let lines = log(1...20)
    let shipped = lines[..<3] + zip(lines, lines[3...]).flatMap { [$0, $1] } + lines[17...]
    try expect(Array(shipped), events: 20, copies: 20)
  }

  @Test func `A warning that the program logs twice each time`() throws {
    let warnings = (3...30).flatMap { repeatElement(line($0, "no route"), count: 2) }
    try expect(log(1...2) + warnings, events: 2, copies: 0)
  }
}
