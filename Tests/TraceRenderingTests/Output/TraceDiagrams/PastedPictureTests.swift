import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("A diagram that can be pasted")
struct PastedPictureTests {
  private static func check(_ name: String) throws -> CheckResult {
    let folder = packageRoot.appendingPathComponent("Tests/Clusters/Recordings/\(name)").path
    return try TraceChecker.check(
      paths: Platform.names(in: folder).filter { $0.hasSuffix(".log.gz") }.sorted().map { "\(folder)/\($0)" })
  }

  private static func timeline(_ result: CheckResult) throws -> String {
    try #require(TimelinePage(result, filter: EventFilter())).drawing.svg
  }

  private static func lab(_ name: String) throws -> CheckedRun {
    try CheckedRun(paths: [
      packageRoot.appendingPathComponent("Tests/Fixtures/Verdict/LabRuns/\(name)/trace.ndjson").path
    ])
  }

  private static func graph(_ recording: String) throws -> StateGraph {
    let folder = packageRoot.appendingPathComponent("Tests/Clusters/Recordings/\(recording)").path
    let run = try CheckedRun(
      paths: Platform.names(in: folder).filter { $0.hasSuffix(".log.gz") }.sorted().map { "\(folder)/\($0)" })
    return StateGraph(run.selection(), symbols: run.result.symbols)
  }

  @Test(
    "A cluster's graph has at most eight states, and no leader before the state that lists its election",
    .long, arguments: ["etcd-120-rolling-restart", "nomad-102-pause", "consul-5306-partition"])
  func clusterGraph(_ recording: String) throws {
    let graph = try Self.graph(recording)
    #expect(graph.nodes.count <= 8)
    for i in graph.nodes.indices.dropFirst() {
      let labels = graph.steps(leadingTo: i).map(\.label)
      for server in graph.nodes[i - 1].rows.map(\.server) where server.leads {
        let term = server.term.lowerBound ?? .zero
        #expect(!labels.contains("\(server.name) becomes leader in term \(term)"))
      }
    }
  }

  @Test("A note on a downtime tells a crash from a shutdown")
  func manner() throws {
    func notes(_ name: String) throws -> [String] {
      let group = try #require(Self.check(name).diagnosis.cluster)
      return ServerPeriods.all(in: group, TimelineClock(group, marked: [])).flatMap(\.all).map(\.note)
    }
    #expect(try notes("etcd-7-kill").contains { $0.hasSuffix("crashed or killed)") })
    #expect(try notes("etcd-120-rolling-restart").contains { $0.hasSuffix("(shut down)") })
  }

  @Test("A log that a vote request only claims is not drawn")
  func misstatedLog() throws {
    let run = try Self.lab("candidate-overstates-log")
    let rows = StateGraph(run.selection(), symbols: run.result.symbols).nodes.flatMap(\.rows)
    let own = rows.map(\.server).filter { $0.name == "n1" }
    #expect(!own.isEmpty && own.allSatisfy { $0.log.lastKnownIndex == .zero })
  }

  @Test("A test's violation shows both leaders, and neither as possibly down")
  func silence() throws {
    let svg = try Self.timeline(Self.lab("commit-beyond-request").result)
    #expect(!svg.contains("silent") && !svg.contains("possibly down"))
    #expect(svg.contains("n1: leader, term 1") && svg.contains("n3: leader, term 2"))
  }

  @Test("A process of several groups is down once, and no terms are promised that its logs lack")
  func groups() throws {
    let svg = try Self.timeline(Self.check("nats-3-kill"))
    #expect(
      svg.ranges(of: ": probably down: ").count == 1 && svg.contains(">led by n1<") && !svg.contains("term "))
  }

  @Test("A leader's band lasts through the wait before its crash, and no loose quotation follows")
  func wait() throws {
    let folder = packageRoot.appendingPathComponent("Tests/Clusters/Recordings/nats-3-kill").path
    let run = try CheckedRun(paths: (1...3).map { "\(folder)/n\($0).log.gz" })
    let diagram = SpaceTimeDiagram(run.selection(), symbols: run.result.symbols)
    let (_, y) = try #require(diagram.layout.pauses.first)
    #expect(
      diagram.layout.stretches(of: 1).contains { $0.band == .role(.leader) && $0.top < y && y < $0.bottom })
    #expect(!diagram.svg().contains(">n1.log.gz:54"))
  }

  @Test(
    "With several files, every place names its file", .long,
    arguments: ["etcd-7-kill", "nats-3-kill", "vault-251-sealed"])
  func places(_ recording: String) throws {
    let graph = try Self.graph(recording)
    let places = graph.nodes.indices.flatMap { graph.steps(leadingTo: $0) }.map(\.shortLocation)
    #expect(!places.contains { $0.hasPrefix("line ") })
    #expect(places.contains { $0.contains(".log.gz:") }, "\(places)")
  }

  @Test(
    "A current fault is one period, with the report's word, length and line", .long,
    arguments: [
      ("down-and-starved-crash-loop", 3, "down for 60 min", "n2.log.gz:1540"),
      ("nomad-week-two-faults", 5, "failing for 31 min", "n1.log.gz:1410"),
    ])
  func currentFault(_ name: String, _ servers: Int, _ text: String, _ place: String) throws {
    let folder = packageRoot.appendingPathComponent("Tests/Fixtures/Diagnosis/MultiDayLogs/\(name)").path
    let result = try TraceChecker.check(paths: (1...servers).map { "\(folder)/n\($0).log.gz" })
    let group = try #require(result.diagnosis.cluster)
    let words = StatisticsSentences(forDiagrams: result)
    let periods = ServerPeriods.all(in: group, TimelineClock(group, marked: []), words: words)
    let fault = try #require(periods.compactMap(\.all.last).first { $0.descriptions.contains(text) })
    #expect(fault.line.map(words.sentences.location)?.hasSuffix(place) == true)
  }

  @Test("A number stays on the line of its word")
  func numbers() {
    let width = TextStyle().width(of: "vote granted (term ")
    #expect(TextStyle().lines(of: "vote granted (term 2)", width: width, maximum: 2).last == "(term 2)")
  }

  @Test("A time of whole seconds gets no milliseconds")
  func precision() {
    let clock = ClockWords(TraceSymbols())
    #expect(
      [2_000_000_000, 2_050_000_000].map { clock.stamp(WallTime(nanoseconds: $0)) } == [
        "00:00:02", "00:00:02.050",
      ])
  }

  @Test("The timeline of a violation dates its cited lines, and has no doubtful outage")
  func citedLines() throws {
    let timed = try Self.timeline(Self.lab("conflicting-entry-kept").result)
    #expect(timed.contains(">09:00:00.43") && !timed.contains("no leader"))
    let lines = try Self.timeline(Self.lab("deposed-leader-retries").result).matches(of: />line (\d+)</)
    #expect(lines.contains { (300...335).contains(Int($0.1) ?? 0) })
  }

  @Test("The last table shows the applied entries that a violation is about")
  func appliedEntries() throws {
    let run = try Self.lab("conflicting-entry-kept")
    let rows = StateGraph(run.selection(), symbols: run.result.symbols).nodes.last?.rows
    #expect(rows?.map(\.server.detail?.text) == ["2: c2.1", nil, "2: c2.2"])
  }

  @Test("An address that is too long for a line is broken after a slash")
  func address() {
    let width = TextStyle().width(of: "http://127.0.0.13:2380/ver")
    #expect(
      TextStyle().lines(of: "http://127.0.0.13:2380/version", width: width, maximum: 2).last == "version")
  }

  @Test("A legend takes six items and no more")
  func legend() {
    var legend = Legend(width: 1_000)
    for number in 1...9 { legend.add("\(number)", symbol: .crash) }
    #expect(legend.entries.map(\.text) == ["1", "2", "3", "4", "5", "6"])
  }

  @Test("The first election of a healthy cluster is not drawn as an outage")
  func startUp() throws {
    let svg = try Self.timeline(Self.check("etcd-101-healthy"))
    #expect(svg.contains("leader, term") && !svg.contains(Palette.wrong) && !svg.contains("no leader yet"))
  }

  @Test("An incident is on its server's lane, and gets no row of its own")
  func incident() throws {
    let result = try Self.check("etcd-105-partition+quota")
    let group = try #require(result.diagnosis.cluster)
    let scene = GroupLanes(
      group, words: StatisticsSentences(forDiagrams: result), course: result.course)
    #expect(scene.all.map(\.name) == ["cluster", "n1", "n2", "n3"])
    let rows = scene.all.flatMap { row in
      (row.bars + row.incidents).filter { $0.title?.contains("cut off from the") == true }.map { _ in row.name
      }
    }
    #expect(rows == ["n1"])
    #expect((scene.outages.bars + scene.outages.incidents).count { $0.title?.contains("quota") == true } == 1)
  }

  @Test(
    "The viewer's bar without a leader begins and ends with the phases that have none",
    arguments: ["consul-5306-partition", "etcd-7-kill"])
  func outageAndPhases(_ recording: String) throws {
    let result = try Self.check(recording)
    let course = try #require(result.course)
    let scene = GroupLanes(course.group, words: StatisticsSentences(forDiagrams: result))
    let bars = scene.outages.bars.filter {
      $0.style != .possibleOutage && $0.during.length >= Thresholds.jitter
    }
    let phases = course.phases.split { $0.leader != .nobody }.map { run in
      run.reduce(run[run.startIndex].during) { $0.union($1.during) }
    }
    try #require(bars.count == 1 && phases.count == 1)
    #expect((bars[0].during.begin - phases[0].begin).magnitude < .milliseconds(1))
    #expect(bars[0].during.end == phases[0].end)
  }

  @Test("Labels of marks at one moment go on different levels, and those without room are counted")
  func crowdedMarks() throws {
    let result = try Self.check("etcd-101-healthy")
    let time = try #require(result.drawnTimes).lowerBound
    let notes = PictureNotes(marks: (1...14).map { UserMark(time: time, label: "mark \($0)") })
    let page = try #require(TimelinePage(result, filter: EventFilter(), notes: notes))
    let heights = page.drawing.svg.matches(of: /y="([\d.]+)"[^>]*>mark \d+</).map(\.1)
    #expect(Set(heights).count == 12 && page.summary.hasSuffix("no room for the label of 2 marks"))
  }
}
