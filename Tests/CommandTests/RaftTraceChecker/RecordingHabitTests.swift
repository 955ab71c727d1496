import RaftTraceTestSupport
import Testing

@Suite("A habit of recording neither accuses a program nor excuses one", .long)
struct RecordingHabitTests {
  private func run(_ command: String, in folder: String) throws -> String {
    try Sandbox().run("cd Tests/Fixtures/Verdict/RecordingHabits/\(folder) && \(command) 2>&1").output
      .replacing(
        /\s+/, with: " ")
  }

  @Test(arguments: [
    "counted-batch-keeps-old-entries", "vote-written-before-step-down",
  ])
  func aCorrectRunConforms(folder: String) throws {
    for option in ["", "--complete"] {
      let report = try run("raft-trace check \(option) *", in: folder)
      #expect(report.hasPrefix("CONFORMS") && !report.contains(/Possibly|also led/), "\(report)")
    }
  }

  @Test(arguments: [
    ("healthy-group-weakens-verdict", 8), ("later-line-erases-figure-8", 18),
    ("received-request-erases-violation", 9),
  ])
  func aDoubtExcusesNothingElse(folder: String, line: Int) throws {
    let report = try run("raft-trace check *", in: folder)
    #expect(report.hasPrefix("VIOLATES") && report.contains("> trace.ndjson:\(line) "), "\(report)")
  }

  @Test(arguments: [
    ("log-begins-at-entry-0", "counts entries from 0"),
    ("stale-vote-in-separate-files", "the log with which that leader began"),
    ("restarts-taken-for-a-backup", "term 6"),
  ])
  func damageDoesNotConform(folder: String, words: String) throws {
    let report = try run("raft-trace check *", in: folder)
    #expect(!report.hasPrefix("CONFORMS") && report.contains(words), "\(report)")
  }

  @Test(arguments: ["nothing-persisted-is-recreated", "two-runs-in-one-file"])
  func bothReadingsAreNamed(folder: String) throws {
    let report = try run("raft-trace check *", in: folder)
    #expect(
      report.hasPrefix("INCONCLUSIVE – either restarts lost state, or the trace holds several runs"),
      "\(report)")
    #expect(try run("raft-trace check --complete *", in: folder).hasPrefix("VIOLATES"))
  }

  @Test func aHeaderBeginsAnotherRun() throws {
    let divided = #"{ head -n 10 *; echo '{"format":"raft-trace","version":1}'; tail -n 10 *; }"#
    for command in ["raft-trace check -", "raft-trace convert - | raft-trace check -"] {
      let report = try run("\(divided) | \(command)", in: "two-runs-in-one-file")
      #expect(report.hasPrefix("CONFORMS") && report.contains("run 2"), "\(report)")
    }
  }

  @Test(arguments: [
    ("bug-keeps-leading", "VIOLATES ElectionSafety"), ("bug-late-state", "VIOLATES"),
    ("bug-late-vote", "VIOLATES"),
    ("bug-header-restart", "a server that restarts must not write one"), ("zero-group", "VIOLATES"),
    ("ok-entrywise-snap", "CONFORMS"), ("ok-early-each", "CONFORMS"), ("ok-late-oldentry", "CONFORMS"),
    ("ok-late-apply", "CONFORMS"),
    ("ok-spare-servers", "Possibly, b became leader without the votes of a quorum"),
  ])
  func joiningKeepsWhatTheLinesProve(name: String, answer: String) throws {
    let report = try run("raft-trace check \(name).ndjson", in: "joining")
    #expect(report.contains(answer), "\(report)")
  }

  @Test func aLikelyHabitIsNamedInsteadOfAnAllowance() throws {
    let report = try run("raft-trace check --complete *", in: "complete-commit-beyond-log")
    #expect(
      report.contains("> trace.ndjson:10 ") && report.contains("A snapshot or a no-op entry"), "\(report)")
    #expect(!report.contains("--allow"))
    #expect(
      try run("raft-trace check *", in: "commit-written-before-append").contains("record the entries first"))
  }
}
