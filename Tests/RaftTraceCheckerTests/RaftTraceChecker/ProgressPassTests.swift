import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Only a cluster, or an output that shows it, gets a history")
struct ProgressPassTests {
  private func check(_ path: String, describesOwnRuns: Bool) throws -> CheckResult {
    var options = CheckOptions()
    options.describesOwnRuns = describesOwnRuns
    return try TraceChecker.check(paths: ["\(PackageFile.root)/\(path)"], options: options)
  }

  @Test(
    "A test has the same stalls without a history",
    arguments: ["commit-stalled", "partial-rejections-of-follower"])
  func stalls(name: String) throws {
    let path = "Tests/Fixtures/Verdict/LabRuns/\(name)/trace.ndjson"
    let brief = try check(path, describesOwnRuns: false)
    let whole = try check(path, describesOwnRuns: true)
    #expect(brief.diagnosis.statistics == nil)
    #expect(whole.diagnosis.statistics?.groups.first?.leaders.isEmpty == false)
    let stall = try #require(brief.diagnosis.warnings.first { $0.facts.first is Finding })
    #expect(whole.diagnosis.warnings.contains(stall))
  }

  @Test(
    "A violation has the same story without a history",
    arguments: [
      "Verdict/WrongSteps/restart-lowers-the-term/states.jsonl", "Verdict/PartialTraces/acked.ndjson",
      "Output/TurningPoints/figure-8.ndjson.gz",
    ])
  func story(file: String) throws {
    let brief = try check("Tests/Fixtures/\(file)", describesOwnRuns: false)
    let whole = try check("Tests/Fixtures/\(file)", describesOwnRuns: true)
    let story = try #require(brief.diagnosis.story)
    #expect(brief.diagnosis.statistics == nil)
    #expect(story.told.steps.map(\.position) == whole.diagnosis.story?.told.steps.map(\.position))
    #expect(story.wrongStep?.position == whole.diagnosis.story?.wrongStep?.position)
  }

  @Test("A server's log always gets a history")
  func cluster() throws {
    let path = "Tests/Fixtures/Output/RunsToDraw/etcd-two-wiped/elm.log.gz"
    #expect(try check(path, describesOwnRuns: false).diagnosis.statistics != nil)
  }
}
