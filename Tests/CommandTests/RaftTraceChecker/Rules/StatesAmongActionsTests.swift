import RaftTraceTestSupport
import Testing

@Suite("A state stands for the lines of its step, and for no others")
struct StatesAmongActionsTests {
  private func check(_ name: String, _ options: String) throws -> Sandbox.Outcome {
    try Sandbox().run("raft-trace check \(options) Tests/Fixtures/Verdict/StatesAmongActions/\(name).ndjson")
  }

  @Test(arguments: ["appends-are-not-recorded", "only-roles-are-recorded", "vote-of-a-term-that-ends"])
  func `A correct run conforms`(name: String) throws {
    let outcome = try check(name, "--every-step")
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test func `A reply of another term hides no early commit`() throws {
    let outcome = try check("early-commits-and-a-reply", "")
    #expect(outcome.words.hasPrefix("INCONCLUSIVE – c probably committed entry 4 without"), "\(outcome)")
  }

  @Test func `The states around a vote show its log`() throws {
    let outcome = try check("vote-between-two-states", "")
    #expect(outcome.words.hasPrefix("VIOLATES VoteUpToDate"), "\(outcome)")
  }

  @Test func `Steps after the last state hide no earlier violation`() throws {
    let outcome = try check("campaigns-after-the-last-state", "--every-step")
    #expect(outcome.words.hasPrefix("VIOLATES CommitQuorum"), "\(outcome)")
  }
}
