import RaftTraceTestSupport
import Testing

/// Traces of a simulator that shares no code with the model, each with one wrong line.
@Suite("minimize shows the fault of the original trace", .long)
struct MinimizeFaithfulnessTests {
  private static let folder = "Tests/Fixtures/Tools/RunsToMinimize"

  @Test(
    "A vote for a shorter log with the same last term stays that vote",
    arguments: ["automatic", "rerun"])
  func voteForShorterLog(approach: String) throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      "raft-trace minimize --approach \(approach) -o small.ndjson \(Self.folder)/vote-for-shorter-log.ndjson.gz"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(outcome.output.contains(/\nVIOLATES .* voted for a candidate with a less up-to-date/))
    #expect(outcome.output.contains("VoteUpToDate"))
    let check = try sandbox.run("raft-trace check small.ndjson").output
    let words = check.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(
      words.contains("had stored entry 2 of term 1") && words.contains("ended at entry 1 of term 1"),
      "\(check)")
  }

  @Test("An acknowledgement beyond the request is the only violation of the result")
  func acknowledgementBeyondRequest() throws {
    let outcome = try Sandbox().run(
      "raft-trace minimize --max-candidates 600 -o small.ndjson \(Self.folder)/acknowledgement-beyond-request.ndjson.gz"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(outcome.output.hasPrefix("MINIMIZED"))
    #expect(outcome.output.contains("A follower acknowledges only entries"), "\(outcome.output)")
    #expect(!outcome.output.contains("Also violated"), "\(outcome.output)")
  }
}
