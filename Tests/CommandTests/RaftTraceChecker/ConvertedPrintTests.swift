import RaftTraceTestSupport
import Testing

@Suite("A wrong value in a printed state is found, also after a conversion", .long)
struct ConvertedPrintTests {
  private static let folder = "Tests/Fixtures/Verdict/StatesInAnyForm"

  @Test(arguments: [
    ("applied-index-falls", 22, "ApplyInOrder – server 2 applied entries out of order"),
    ("commit-index-falls", 22, "CommitMonotonic – server 2 lowered its commit index"),
    ("entry-of-earlier-term", 15, "entryOfCurrentTerm – b created an entry with the wrong term"),
    ("leader-stamps-wrong-term", 12, "LogWellFormed – server 1 created an entry with the wrong term"),
    ("same-vote-in-next-term", 18, "LeaderCompleteness – server 1 voted for a candidate"),
    ("term-falls", 11, "TermMonotonic – server 3 went back to an earlier term"),
    ("wrapped-terms", 15, "VoteUpToDate – server 2 voted for a candidate"),
    ("wrong-snapshot-term", 17, "LogMatching – the terms in server 2's log decrease"),
  ])
  func wrongValue(name: String, line: Int, headline: String) throws {
    let log = "\(Self.folder)/\(name).log"
    let commands = [
      "raft-trace check --every-step \(log)", "raft-trace convert --every-step \(log) | raft-trace check",
    ]
    for command in commands {
      let outcome = try Sandbox().run(command)
      #expect(outcome.status == 1 && outcome.words.hasPrefix("VIOLATES \(headline)"), "\(outcome)")
      #expect(outcome.words.contains("> \(name).log:\(line) "), "\(outcome)")
    }
  }

  @Test(arguments: [("", Int32(0)), ("--fail-on step", 1), ("--fail-on step --allow voteIsKept", 0)])
  func clearedVote(options: String, status: Int32) throws {
    let outcome = try Sandbox().run("raft-trace check \(options) \(Self.folder)/vote-cleared.log")
    #expect(outcome.status == status && outcome.words.hasPrefix("CONFORMS"), "\(outcome)")
  }
}
