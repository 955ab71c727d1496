import RaftTraceTestSupport
import Testing

@Suite("A test's report is one story", .long)
struct StoryTests {
  private static let trace = "samples/vote-forgotten/trace.ndjson"

  private func words(_ command: String) throws -> String {
    try Sandbox().run(command).output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test("It runs from the wrong step to the damage")
  func damage() throws {
    let story = """
      trace.ndjson:8 n3 votes for n1 in term 1. > trace.ndjson:11 n3 restarts in term 1 without a vote. \
      trace.ndjson:13 n1 becomes leader in term 1. \
      trace.ndjson:17 n3 votes for n2 in term 1, although it voted for n1. \
      trace.ndjson:20 n2 becomes leader in term 1, in which n1 was leader too. Cause:
      """
    #expect(try words("raft-trace check \(Self.trace)").contains(story))
  }

  @Test(
    "A restart is worded as a restart, whichever fact the proof takes from it",
    arguments: ["check --only VoteDurable", "minimize -o small.ndjson"])
  func restart(_ command: String) throws {
    let text = try words("raft-trace \(command) \(Self.trace)")
    #expect(
      text.contains("> trace.ndjson:11 n3 restarts") && text.contains("Cause: n3 restarted without its vote"))
  }

  @Test("It begins from the tester's failure")
  func failure() throws {
    let text = try words(
      "raft-trace check \(Self.trace) Tests/Fixtures/Verdict/LabRuns/tester-output/run.log")
    #expect(text.contains("when it restarted run.log:3 TestRejoin3B failed."))
    #expect(text.ranges(of: "failed to reach agreement").count == 1)
  }

  @Test(
    "A source location of any length leaves the fact whole",
    arguments: ["raft.go:412", "internal.consensus.replication.leader_commit_index.go:412"])
  func caller(_ place: String) throws {
    let text = try words(
      #"sed '1s/"version":1/"version":3/; $s/}$/,"caller":"\#(place)"}/' "#
        + "Tests/Fixtures/Verdict/ImplementationTraces/old-term-commit.ndjson > t.ndjson; raft-trace check t.ndjson"
    )
    #expect(text.contains("n2's commit index is now 1.") && text.ranges(of: place).count == 1)
  }

  @Test(
    "A simulation gets no advice for operators",
    arguments: [
      ("", "The check found no wrong step."), ("--timeout 0.04", "Hint:"),
      ("--mutation forget-term-on-restart", "forgot its term"),
    ])
  func simulation(options: String, finding: String) throws {
    let text = try words("raft-trace simulate \(options) -o t.ndjson; raft-trace check t.ndjson")
    #expect(text.contains(finding))
    for advice in ["To fix it", "To confirm it", "ports", "data directory"] {
      #expect(!text.contains(advice))
    }
  }
}
