import RaftTraceTestSupport
import Testing

@Suite("The missing step of a test", .long, .serialized)
struct MissingStepTests {
  private static let stalled = "Tests/Fixtures/Verdict/LabRuns/commit-stalled/trace.ndjson"
  private static let declareComplete = #"sed '1s/"coverage": *"whole"/"isComplete":true/'"#

  private func screen(_ command: String, appending notes: [String]) throws -> (status: Int32, text: String) {
    let sandbox = try Sandbox()
    try sandbox.write(PackageFile.text(Self.stalled) + notes.map { $0 + "\n" }.joined(), to: "t.ndjson")
    let outcome = try sandbox.run(command)
    return (
      outcome.status,
      (outcome.output + outcome.errors).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    )
  }

  @Test("A missing step is a claim with a derivation")
  func claim() throws {
    #expect(
      try screen("raft-trace check --why t.ndjson", appending: []).text.contains("inferred by RequiredStep"))
  }

  @Test(
    "--fail-on step fails exactly if the report shows a wrong or missing step",
    arguments: [
      ("commit-stalled", "", 1), ("deadlock", "", 1), ("entry-not-applied", "", 1),
      ("slow-backoff-across-leaders", "", 1),
      ("equal-timeouts-lucky-win", "", 1), ("applied-twice", "", 1),
      ("partial-rejections-of-follower", "", 1), ("correct-queued-requests", "", 0),
      ("deadlock", "--allow RequestsUnanswered", 0),
      ("correct-follower-serves-snapshot", "--allow senderIsLeader", 0),
    ])
  func failOnStep(_ name: String, _ options: String, _ status: Int32) throws {
    let outcome = try Sandbox().run(
      "raft-trace check --fail-on step \(options) Tests/Fixtures/Verdict/LabRuns/\(name)/trace.*")
    #expect(
      outcome.status == status && outcome.output.contains("The check fails") == (status == 1), "\(outcome)")
  }

  @Test("The symptoms of a simulator's faults do not fail on a step")
  func symptoms() throws {
    let outcome = try Sandbox().run(
      "raft-trace simulate --seed 12 --max-steps 3000 -o t.ndjson; for level in warning step; do raft-trace check --fail-on $level t.ndjson >/dev/null; echo $?; done"
    )
    #expect(outcome.output.hasSuffix("1\n0\n"), "\(outcome)")
  }

  @Test("The finding of a stuck follower counts every rejection, and has the end of its log")
  func stuckFollowerInJSON() throws {
    let outcome = try Sandbox().run(
      #"""
      sed '/"success":false/s/^{/{"after":{"lastLogIndex":7},/' Tests/Fixtures/Verdict/LabRuns/partial-rejections-of-follower/trace.ndjson > t.ndjson
      raft-trace stats --json t.ndjson
      """#)
    #expect(outcome.output.contains("n3 rejected 40 consecutive"), "\(outcome)")
    #expect(outcome.output.contains("log stayed at index 7"), "\(outcome)")
  }

  @Test("A deadlock is named if the server's own code keeps receiving requests")
  func deadlock() throws {
    let outcome = try Sandbox().run(
      #"sed '/"messageReceived"/s/^{/{"caller":"raft.go:10",/' Tests/Fixtures/Verdict/LabRuns/deadlock/trace.ndjson | raft-trace check -"#
    )
    #expect(outcome.output.contains("probably a deadlock"), "\(outcome)")
  }

  @Test("A trace that declares isComplete keeps its missing step")
  func complete() throws {
    let outcome = try Sandbox().run(
      "\(Self.declareComplete) Tests/Fixtures/Verdict/LabRuns/leader-ignores-later-leader/trace.ndjson > t.ndjson; raft-trace check t.ndjson"
    )
    #expect(outcome.output.contains("n1 did not step down"), "\(outcome)")
  }

  @Test("A simulator's random timers and faults are no missing step", arguments: [12, 24, 36, 48])
  func simulated(_ seed: Int) throws {
    let outcome = try Sandbox().run(
      "raft-trace simulate --seed \(seed) --max-steps 3000 -o t.ndjson && raft-trace check --json t.ndjson")
    #expect(outcome.status == 0 && !outcome.output.contains("progressFailure"), "seed \(seed)")
  }
}
