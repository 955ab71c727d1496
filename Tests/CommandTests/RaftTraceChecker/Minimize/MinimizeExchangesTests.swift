import RaftTraceTestSupport
import Testing

@Suite("minimize keeps only the exchanges that matter", .long, .serialized)
struct MinimizeExchangesTests {
  private static let declareComplete = #"sed '1s/"coverage": *"whole"/"isComplete":true/'"#

  @Test("minimize removes the exchanges that have nothing to do with the bug, and keeps its trigger")
  func minimize() throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run(
      "raft-trace minimize -o small.ndjson Tests/Fixtures/Verdict/LabRuns/deposed-leader-retries/trace.ndjson"
    )
    #expect(try sandbox.text(of: "small.ndjson").split(separator: "\n").count <= 30)
    let outcome = try sandbox.run("raft-trace check small.ndjson")
    #expect(outcome.status == 1 && outcome.output.contains("n1 receives n3's reply"), "\(outcome)")
  }

  @Test(
    "minimize keeps the message that caused the wrong step",
    arguments: [
      "term-falls-at-snapshot", "leader-takes-term-from-vote-request", "outdated-snapshot-installed",
      "commit-after-rejected-request", "term-never-adopted",
    ])
  func minimizeKeepsCause(_ name: String) throws {
    let sandbox = try Sandbox()
    let trace = "Tests/Fixtures/Verdict/LabRuns/\(name)/trace.ndjson"
    let causes = try ["check", "minimize -o small.ndjson"].map { command in
      let text = try sandbox.run("raft-trace \(command) \(trace)").output
      return try #require(text.firstMatch(of: /(?s)\nCause: (.+?)\nRule:/)).1
    }
    #expect(causes[0] == causes[1])
  }

  @Test(
    "minimize removes exchanges from a trace that declares isComplete", arguments: ["log-not-persisted"])
  func minimizeComplete(_ name: String) throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run(
      "\(Self.declareComplete) Tests/Fixtures/Verdict/LabRuns/\(name)/trace.ndjson > t.ndjson; raft-trace minimize -o small.ndjson t.ndjson"
    )
    #expect(try sandbox.text(of: "small.ndjson").split(separator: "\n").count <= 73)
    // The damage needs two elections and a commit among five servers, each with its messages.
    let check = try sandbox.run("raft-trace check --details small.ndjson")
    #expect(check.status == 1 && check.words.contains("A committed entry is missing from a log."))
  }
}
