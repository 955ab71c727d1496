import RaftTraceTestSupport
import Testing

@Suite("A reply finds its request without a number or a term, and after an ignored request", .long)
struct ReplyPairingTests {
  @Test(arguments: [
    ("killed-after-backlog", "a killed instance of n2", "VIOLATES"),
    ("second-vote-after-backlog", "VIOLATES OneVotePerTerm", "killed instance"),
    ("votes-without-term", "CONFORMS", "VoteRefused"),
    ("slow-snapshot", "CONFORMS", "StaleLeader"),
    ("duplicated-request", "StaleLeader", "VIOLATES"),
  ])
  func report(name: String, said: String, unsaid: String) throws {
    let output = try Sandbox().run(
      "raft-trace check Tests/Fixtures/Verdict/PartialTraces/pairing/\(name).ndjson.gz"
    )
    .output
    #expect(output.contains(said), "\(output)")
    #expect(!output.contains(unsaid), "\(output)")
  }
}
