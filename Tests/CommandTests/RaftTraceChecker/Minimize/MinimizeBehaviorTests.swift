import RaftTraceTestSupport
import Testing

/// TLC's simulations of `Fixtures/Verdict/SpecBehaviors/SmallRaft.tla`, each with one planted bug.
@Suite("minimize shortens a model checker's counterexample", .long)
struct MinimizeBehaviorTests {
  private static let staleLog = "Tests/Fixtures/Verdict/SpecBehaviors/stale-log.out.gz"
  private static let bugs = [
    (staleLog, "HandleVoteRequest"),
    // Timeout keeps the votes of the earlier term.
    ("Tests/Fixtures/Tools/RunsToMinimize/votes-kept.out.gz", "Timeout"),
    // AdvanceCommitIndex asks for no majority.
    ("Tests/Fixtures/Tools/RunsToMinimize/minority-commit.out.gz", "AdvanceCommitIndex"),
  ]
  private static let rules = [
    "HandleVoteRequest": "VoteUpToDate", "Timeout": "countedVotesArrived",
    "AdvanceCommitIndex": "CommitQuorum",
  ]

  /// The state and the action in each row of a report's table, and in the marked row.
  private func steps(_ report: String) -> (all: [String], wrong: String?) {
    let rows = report.split(separator: "\n").compactMap { $0.prefixMatch(of: #/  ([> ]) +(\d+  \w+)/#) }
    return (rows.map { String($0.2) }, rows.first { $0.1 == ">" }.map { String($0.2) })
  }

  @Test("A short run has the faulty action, and check names the same step", arguments: bugs)
  func run(file: String, action: String) throws {
    let sandbox = try Sandbox()
    let only = try #require(Self.rules[action])
    let outcome = try sandbox.run("raft-trace minimize --only \(only) -o small.ndjson \(file)")
    let (all, wrong) = steps(outcome.output)
    #expect(outcome.output.contains("This is a new run"), "\(outcome.errors)")
    #expect(all.count <= 11)
    #expect(wrong?.hasSuffix(action) == true)
    let check = try sandbox.run("raft-trace check small.ndjson").output
    #expect(steps(check).wrong == wrong)
    #expect(!check.contains("TLC stopped"))
    let again = try sandbox.run("raft-trace minimize -o smaller.ndjson small.ndjson")
    #expect(again.output.hasPrefix("ALREADY MINIMAL"))
    #expect(try sandbox.text(of: "smaller.ndjson") == sandbox.text(of: "small.ndjson"))
  }

  @Test("An excerpt says what it is, and keeps the wrong step with its number", arguments: bugs)
  func excerpt(file: String, action: String) throws {
    let sandbox = try Sandbox()
    let wrong = try #require(steps(sandbox.run("raft-trace check \(file)").output).wrong)
    let outcome = try sandbox.run("raft-trace minimize --approach evidence -o small.ndjson \(file)")
    #expect(outcome.output.contains("This is an excerpt"), "\(outcome.errors)")
    #expect(wrong.hasSuffix(action))
    #expect(steps(outcome.output).wrong == wrong)
    #expect(steps(outcome.output).all.count <= 20)
    #expect(try steps(sandbox.run("raft-trace check small.ndjson").output).wrong == wrong)
  }

  @Test("By default the run goes on to the damage", arguments: bugs)
  func damage(file: String, action: String) throws {
    let report = try Sandbox().run("raft-trace minimize -o small.ndjson \(file)").output
    #expect(report.contains("This is a new run"))
    #expect(steps(report).wrong?.hasSuffix(action) == true)
    #expect(report.contains(/LeaderCompleteness|ElectionSafety|StateMachineSafety/))
  }

  @Test("--only continues the run to a later harm")
  func harm() throws {
    let outcome = try Sandbox().run(
      "raft-trace minimize --only ElectionSafety -o small.ndjson \(Self.bugs[1].0)")
    let (all, wrong) = steps(outcome.output)
    #expect(outcome.output.contains("This is a new run"))
    #expect(wrong?.hasSuffix("Timeout") == true)
    #expect(all.count { $0.hasSuffix("BecomeLeader") } == 2)
  }

  @Test("A run that the budget leaves long gives way to an excerpt")
  func budget() throws {
    let report = try Sandbox().run("raft-trace minimize --max-candidates 1 -o small.ndjson \(Self.staleLog)")
      .output
    #expect(report.contains("This is an excerpt") && report.contains("--spec"))
  }

  @Test(
    "JSON lists the steps with their actions, also without any budget",
    arguments: [("--max-candidates 50", false), ("--approach evidence", true), ("--max-candidates 0", true)])
  func json(options: String, isExcerpt: Bool) throws {
    let text = try Sandbox().run("raft-trace minimize --json \(options) -o small.ndjson \(Self.staleLog)")
      .output
    let schema = try JSONSchema(PackageFile.text("Documentation/minimization.schema.json"))
    #expect(try schema.accepts(JSONValue(text)))
    let compact = text.filter { !$0.isWhitespace }
    #expect(compact.contains("\"isExcerpt\":\(isExcerpt)"))
    #expect(compact.contains(#/"action":"HandleVoteRequest"[^}]*"isDeviation":true/#))
  }
}
