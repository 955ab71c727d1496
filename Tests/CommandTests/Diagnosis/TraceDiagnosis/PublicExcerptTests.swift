import RaftTraceTestSupport
import Testing

@Suite(
  "Reports on excerpts from public bug reports state what matters, and nothing false", .long,
  .enabled(if: ExternalFolder.excerpts.isGiven, "\(ExternalFolder.excerpts.skipReason)"),
  .serialized)
struct PublicExcerptTests {
  @Test(arguments: [
    (
      "01",
      [
        "[ElectionStorm]", "rise from 29 to 56", "split in 2 terms from 55 to 58", "equal logs",
        "2.71 s to 3.29 s",
      ], ["VIOLATES", "clock is at least"]
    ),
    (
      "03",
      [
        "stayed at index 137970097", "grew to 137970125", "lease had not expired (3 times)",
        "Term 898 had a leader that the logs do not name", "that leader probably failed",
      ], ["VIOLATES", "a11a0000000000a1 was leader", "898 a11a0000000000a1"]
    ),
    (
      "05", ["was 1 entry behind", "2 servers rejected it", "no entries from terms 3 to 5", "dropped reads"],
      ["VIOLATES", "19803"]
    ),
    (
      "06",
      ["INCONCLUSIVE", "lost its quorum", "500.1 ms", "or a higher term", "writes with an unknown outcome"],
      ["2 leaders", "leader twice"]
    ),
    (
      "09",
      ["loopback address 127.0.0.1:8201", "One of 3 voters", "The logs show 1 pre-vote round and no leader"],
      ["VIOLATES", "term 243", "1 election"]
    ),
    ("11", ["applied nothing after index 0", "4 min", "could not accept the entries"], ["VIOLATES"]),
    (
      "13",
      ["VIOLATES CommittedNeverOverwritten", "from 539 to 516", "23 committed", "voted for that leader"],
      ["first wrong line", "Cause:"]
    ),
    (
      "15", ["rejected its own vote request twice", "received its own vote requests"],
      ["VIOLATES"]
    ),
    (
      "17", ["could not transfer leadership to server 0, which was 2 entries behind", "request_timeout"],
      ["VIOLATES", "1 election", "started an election", "asked for votes"]
    ),
  ])
  func excerpt(number: String, said: [String], unsaid: [String]) throws {
    let file = "'\(try ExternalFolder.excerpts.path())'/\(number)-*.log"
    let outcome = try Sandbox().run("cp \(file) x.log; raft-trace check x.log; raft-trace stats x.log")
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    for words in said { #expect(text.contains(words)) }
    for words in unsaid { #expect(!text.contains(words)) }
  }

  @Test("The details of an election storm show that the cluster made no progress")
  func stormDetails() throws {
    let file = "'\(try ExternalFolder.excerpts.path())'/01-*.log"
    let outcome = try Sandbox().run("cp \(file) x.log; raft-trace stats --details x.log")
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text.contains("the term rose from 28 to 59"))
    #expect(text.contains("grew by only 7 entries"))
  }
}
