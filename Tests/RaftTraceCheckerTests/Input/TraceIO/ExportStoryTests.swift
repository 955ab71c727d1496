import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite struct ExportStoryTests {
  /// The rows of a CSV export of a violating sample, oldest first.
  private static func rows(_ kind: InputSample.Kind) -> [String] {
    let logs = InputSample.all.filter { $0.kind == kind && $0.violates }.flatMap(\.logs)
    let entries = logs.flatMap { log in log.lines.map { (log.server, $0.text) } }
    return entries.enumerated().map { i, entry in
      #"\#(1_795_416_954_000 + i),\#(entry.0),"\#(entry.1.replacing("\"", with: "\"\""))""#
    }
  }

  private static func export(_ rows: [String]) throws -> ScratchFolder {
    let text = (["timestamp,host,message"] + rows).joined(separator: "\n") + "\n"
    return try ScratchFolder([StoredFile("export.csv", text: text)])
  }

  @Test(arguments: TestScale.sample(InputSample.Kind.allCases))
  func `An export with the newest line first has the same story`(kind: InputSample.Kind) throws {
    func story(_ rows: [String]) throws -> [String] {
      let folder = try Self.export(rows)
      defer { withExtendedLifetime(folder) {} }
      let story = try #require(TraceChecker.check(paths: [folder.path]).diagnosis.story)
      return story.steps.map { "\($0.part) \(rows[Int($0.position.line) - 2].prefix(13))" }
        + story.consequences.map(\.name)
    }
    let rows = Self.rows(kind)
    #expect(try story(rows.reversed()) == story(rows))
  }

  @Test(.long) func `Minimization counts a server once, whatever its names`() throws {
    let folder = try Self.export(Self.rows(.hashicorp))
    defer { withExtendedLifetime(folder) {} }
    let symbols = TraceSymbols()
    var input = try TraceInput(paths: [folder.path + "/export.csv"], table: FormatTable(), symbols: symbols)
    let trace = RecordedTrace.read(&input).whole
    let target = try #require(ViolationTarget.all(of: trace.check(symbols: symbols)).first)
    #expect(Minimizer(trace, symbols: symbols, target: target).run()?.before.servers == 3)
  }
}
