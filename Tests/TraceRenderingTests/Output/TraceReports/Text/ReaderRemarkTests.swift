import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceRendering

@Suite("A report names what a reader guessed and left out")
struct ReaderRemarkTests {
  @Test func `Text and JSON name the fields and the lines`() throws {
    let symbols = TraceSymbols()
    var checker = TraceChecker(symbols: symbols)
    checker.consider(items: [.note(.skippedLeader(file: "run.csv", line: 3))])
    let start = TraceEvent(
      group: TraceSymbols.defaultGroup, server: symbols.server("n1"),
      position: SourcePosition(file: symbols.file("run.csv"), line: 1), kind: .start)
    checker.consider(start, dialect: SourceDialect())
    let report = checker.finishEvents()
    var tally = ReadingTally()
    tally.events = 1
    tally.namedFields = [NamedField(key: "node", meaning: "server")]
    tally.ignoredDecreaseLine = 7
    let context = ReportContext(
      symbols: symbols, inputs: [.init(file: "run.csv", format: "mine", tally: tally)])

    let text = ReportText(report, context: context).text
    for part in ["run.csv:3 seems to show a new leader", "“node” as server", "decreases at run.csv:7"] {
      #expect(text.contains(part), "\(text)")
    }
    let json = ReportJSON(report, context: context).text
    for part in ["noLeaderRead", #""meaning": "server""#, #""ignoredDecreaseLine": 7"#] {
      #expect(json.contains(part))
    }
    #expect(try JSONSchema(PackageFile.text("Documentation/report.schema.json")).accepts(JSONValue(json)))
  }
}
