import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Small traces of correct runs that a hasty checker takes for violations; each was once a false alarm, or could have been.
@Suite("Correct runs raise no alarm")
struct CorrectRunTests {
  @Test("A correct run conforms", arguments: CorrectRuns.names)
  func conforms(_ name: String) throws {
    let result = try TraceChecker.check(paths: ["\(CorrectRuns.folder)/\(name)"])
    #expect(result.readErrors == [])
    let verdict: Verdict = CorrectRuns.undecided.contains(name) ? .inconclusive : .conforms
    #expect(result.verdict == verdict, "\(result.report.alarms)")
    #expect(result.deviations.isEmpty)
  }

  @Test(
    "A small change makes a correct run violate",
    arguments: [
      ("hashicorp-install", #""lastApplied":100"#, #""lastApplied":101"#, "appliedWithinCommit"),
      ("hashicorp-install-not-shown", #""lastApplied":100"#, #""lastApplied":101"#, "appliedWithinCommit"),
      ("hashicorp-restart", #""index":100"#, #""index":101"#, "snapshotIsCommitted"),
      ("hashicorp-restart", #""lastIncludedIndex":100"#, #""lastIncludedIndex":101"#, "snapshotIsCommitted"),
      (
        "commit-before-log-shown", #""event":"observed""#,
        #""event":"entriesAppended","entries":[{"index":8}]"#, "commitWithinLog"
      ),
      ("truncate-before-role", #""before""#, #""after""#, "leaderKeepsLog"),
      (
        "truncate-before-role", #""event":"observed""#, #""event":"roleChanged","role":"leader""#,
        "leaderKeepsLog"
      ),
      (
        "truncate-before-role", #""term":6}],"after":{"currentTerm":6"#,
        #""term":5}],"after":{"currentTerm":5"#, "leaderAppendOnly"
      ),
      ("append-before-role", #""term":6"#, #""term":5"#, "leaderKeepsLog"),
      ("etcd-many", #""logTerm":2"#, #""logTerm":1"#, "entriesSentAreOwn"),
    ])
  func nearMiss(name: String, old: String, new: String, broken: String) throws {
    let report = try VerdictFixture(name, in: "CorrectRuns").replacing(old, with: new).check()
    #expect(
      report.verdict == .violates && report.alarms.contains { $0.lowercased().contains(broken.lowercased()) },
      "\(report.alarms)")
  }

  @Test("The correct runs are there")
  func fixtures() { #expect(CorrectRuns.names.count >= 40) }
}

/// The fixtures, one trace a file.
private enum CorrectRuns {
  static let folder = "\(PackageFile.root)/Tests/Fixtures/Verdict/CorrectRuns"

  /// The runs that show too little for any check.
  static let undecided = ["persistent-sm.ndjson", "reused-identity-term-not-shown.ndjson"]

  static let names = PackageFile.names(in: "Tests/Fixtures/Verdict/CorrectRuns") { $0.hasSuffix(".ndjson") }
}
