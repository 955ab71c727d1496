import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceRendering

@Suite("The statistics as text and JSON")
struct StatisticsRenderingTests {
  private static func report(_ trace: TestTrace) -> (StatisticsReport, ReportContext) {
    var collector = StatisticsCollector(symbols: trace.symbols)
    for line in trace.lines { collector.consider(line.event, dialect: line.dialect) }
    let context = ReportContext(
      symbols: trace.symbols,
      inputs: [ReportContext.Input(file: "a.log", format: "etcd", tally: ReadingTally())])
    return (collector.finish(), context)
  }

  private static func schema() throws -> JSONSchema {
    try JSONSchema(PackageFile.text("Documentation/stats.schema.json"))
  }

  @Test(
    "the JSON document conforms to the published schema",
    arguments: TestScale.sample(1...10 as ClosedRange<UInt64>))
  func schema(seed: UInt64) throws {
    let (report, context) = Self.report(SimulatedCluster.run(seed: seed))
    let document = try JSONValue(StatisticsJSON(report, context: context).text)
    #expect(try Self.schema().accepts(document), "seed \(seed)")
  }

  @Test(
    "the schema refuses what is not the contract",
    arguments: TestScale.sample(["groups", "confidence", "says", "evidence"]))
  func refused(key: String) throws {
    let (report, context) = Self.report(SimulatedCluster.run(seed: 1))
    let text = StatisticsJSON(report, context: context).text
    let changed = text.replacing("\"\(key)\"", with: "\"x\"")
    #expect(changed != text)
    #expect(try !Self.schema().accepts(JSONValue(changed)))
  }

  @Test("no line of the text is wider than the page but for a place", arguments: [40, 80, 120])
  func width(columns: Int) {
    let (report, context) = Self.report(SimulatedCluster.run(seed: 2))
    var options = TextOptions()
    options.width = columns
    options.isDetailed = true
    let text = StatisticsText(report, context: context, options: options).text
    for line in text.split(separator: "\n") where line.count > columns {
      #expect(line.contains(":"), "\(line)")
    }
  }

  @Test(
    "among many groups, the one with the most servers is shown, and the omitted ones are named")
  func groups() throws {
    var trace = TraceBuilder()
    for group in ["a", "b", "c", "d"] {
      for term: UInt64 in 1...3 { trace.role("n1", .candidate, term: term, group: group) }
    }
    for server in ["n1", "n2"] { trace.role(server, .follower, term: 1, group: "meta") }
    let text = Self.text(of: trace)
    let headings = text.split(separator: "\n").filter { $0.hasPrefix("Group ") }
    #expect(headings == ["Group a", "Group b", "Group meta"])
    #expect(text.contains("\n2 more groups (--details), none with a leader change: c, d\n"))
  }

  @Test("a leader after a term regression is reported as such")
  func termsWentBack() {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 3)
    trace.start("n1", term: 0)
    trace.role("n1", .candidate, term: 2)
    trace.role("n1", .leader, term: 2)
    #expect(Self.text(of: trace).contains("; terms were reset"))
  }

  private static func text(of trace: TraceBuilder) -> String {
    var collector = StatisticsCollector(symbols: trace.symbols)
    for event in trace.events { collector.consider(event, dialect: trace.dialect) }
    let context = ReportContext(symbols: trace.symbols, inputs: [])
    return StatisticsText(collector.finish(), context: context).text
  }

  @Test("names that XML, HTML or Markdown would take for their own are escaped")
  func escaping() {
    var trace = TraceBuilder()
    let name = "<b a=\"1\">&'\u{1B}|x"
    trace.role(name, .leader, term: 1)
    trace.role(name, .follower, term: 2)
    var collector = StatisticsCollector(symbols: trace.symbols)
    for event in trace.events { collector.consider(event, dialect: trace.dialect) }
    let context = ReportContext(symbols: trace.symbols, inputs: [])
    let report = collector.finish()
    let svg = TimelineSVG.document(report, context: context)
    #expect(svg.contains("&lt;b a=&quot;1&quot;&gt;&amp;&#39;"))
    #expect(!svg.contains("<b") && !svg.contains("\u{1B}"))
    let markdown = StatisticsMarkdown(report, context: context).text
    #expect(markdown.contains("\\<b") && !markdown.contains("\u{1B}"))
  }

  @Test("a leader that ended without a line continues in the diagram as long as others follow it")
  func followedLeader() throws {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 2)
    trace.add("n2", .leaderObserved(trace.id("n1"))) { $0.currentTerm = .known(Term(2)) }
    trace.role("n2", .candidate, term: 3)
    trace.start("n1", term: 2)
    var collector = StatisticsCollector(symbols: trace.symbols)
    for (event, second) in zip(trace.events, [1, 2, 6, 9]) {
      var event = event
      event.time = .known(WallTime(nanoseconds: Int64(second) * 1_000_000_000))
      collector.consider(event, dialect: trace.dialect)
    }
    let lanes = try #require(collector.finish().groups.first).timeline.lanes
    let spans = try #require(lanes.first { $0.server == trace.id("n1") }).spans
    let followed = try #require(spans.first { $0.state == .followed })
    #expect(followed.term == Term(2))
    #expect(followed.begin.time.value?.nanoseconds == 1_000_000_000)
    #expect(followed.end.time.value?.nanoseconds == 6_000_000_000)
  }

  @Test("the diagram is bounded however many elections there are", .long)
  func size() {
    func length(_ terms: UInt64) -> Int {
      var trace = TraceBuilder()
      for term in 1...terms {
        trace.role("n1", .candidate, term: term)
        trace.role("n1", .leader, term: term)
      }
      var collector = StatisticsCollector(symbols: trace.symbols)
      for (i, event) in trace.events.enumerated() {
        var event = event
        event.time = .known(WallTime(nanoseconds: Int64(i) * 1_000_000))
        collector.consider(event, dialect: trace.dialect)
      }
      return TimelineSVG.document(
        collector.finish(), context: ReportContext(symbols: trace.symbols, inputs: [])
      ).utf8.count
    }
    #expect(length(8_000) < 2 * length(4_000))
  }
}
