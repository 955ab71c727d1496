import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite("A carried value displaces no stated one")
struct StatedWitnessTests {
  private func check(_ name: String) throws -> CheckReport {
    let text = try PackageFile.text("Tests/Fixtures/Verdict/PartialTraces/carried/\(name).ndjson")
    return try TextFiles(text, name: "run.ndjson").check().report
  }

  @Test(arguments: ["commit-before-carried-commit", "parent-after-carried-parent", "carried-replacement"])
  func `A stated proof survives missing lines`(name: String) throws {
    let report = try check(name)
    #expect(report.recording.changes.omission != nil)
    #expect(report.violated == [.leaderCompleteness])
    #expect(!report.restsOnWriting)
  }

  @Test func `A stated proof replaces the carried proof of the same violation`() throws {
    let report = try check("predecessor-stated-later")
    #expect(report.violations.map { $0.witnesses.map(\.position.line) } == [[4, 5]])
    #expect(!report.restsOnWriting)
  }

  @Test func `A stated proof does not replace that of another violation in its line`() throws {
    #expect(try check("two-falls-in-one-line").violations.count { $0.property == .logWellFormed } == 2)
  }

  @Test(arguments: ["sampled-vote-after-entry", "repeated-vote-after-entry"])
  func `An election without a line may precede a vote`(name: String) throws {
    #expect(try check(name).verdict == .conforms)
  }
}
