import Foundation
import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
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

  @Test("A legend takes six items and no more")
  func legend() {
    var legend = Legend(width: 1_000)
    for number in 1...9 { legend.add("\(number)", symbol: .crash) }
    #expect(legend.entries.map(\.text) == ["1", "2", "3", "4", "5", "6"])
  }

  @Test("The first election of a healthy cluster is not drawn as an outage")
  func startUp() throws {
    let svg = try Self.timeline(Self.check("etcd-101-healthy"))
    #expect(svg.contains("leader, term") && !svg.contains(Palette.proof) && !svg.contains("no leader yet"))
  }

  @Test("An incident is on its server's lane, and gets no row of its own")
  func incident() throws {
    let result = try Self.check("etcd-105-partition+quota")
    let group = try #require(result.diagnosis.cluster)
    let scene = TimelineScene(group, words: StatisticsSentences(forDiagrams: result.symbols))
    #expect(scene.rows.map(\.name) == ["cluster", "n1", "n2", "n3"])
    let rows = scene.rows.flatMap { row in
      row.bars.filter { $0.title.contains("cut off from the") }.map { _ in row.name }
    }
    #expect(rows == ["n1"])
    #expect(scene.outages.bars.count { $0.title.contains("quota") } == 1)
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
