import RaftTraceTestSupport
import Testing

@Suite(
  "Of excerpts from public issues, the first screens say what matters and nothing that is not so",
  .enabled(
    if: SharedFiles.nearest != nil, "no folder 'shared' with real logs lies beside or above the package"),
  .serialized)
struct SharedExcerptTests {
  @Test(arguments: [
    (
      "01",
      [
        "a storm", "term 28 to 59", "Term 58", "the logs were equal", "2.71 s to 3.28 s", "grew by 7 entries",
      ], ["VIOLATES", "off that of"]
    ),
    (
      "03", ["28 entries ahead", "lease had not expired (3 times)", "a third server led"],
      ["VIOLATES", "Term 898"]
    ),
    (
      "05", ["1 entry short; 2 servers refused", "terms 3 to 5 had left no entry", "dropped reads"],
      ["VIOLATES", "19803"]
    ),
    (
      "06", ["INCONCLUSIVE", "lost its quorum", "500.1 ms", "meets a later term", "outcome is unknown"],
      ["2 leaderships"]
    ),
    (
      "09", ["127.0.0.1:8201", "one of 3 voters", "raises no term", "0 campaigns"], ["VIOLATES", "term 243"]
    ),
    ("11", ["applied nothing behind 0", "4 min", "could not take the entries"], ["VIOLATES"]),
    (
      "13",
      ["VIOLATES CommittedNeverOverwritten", "from 539 to 516", "23 committed", "voted for that leader"],
      ["first wrong line"]
    ),
    ("15", ["refused itself its vote 2 times", "no fault of Raft"], ["VIOLATES"]),
    (
      "17", ["could not hand over to 0, which was 2 entries behind", "request_timeout", "0 campaigns"],
      ["VIOLATES"]
    ),
  ])
  func excerpt(number: String, said: [String], unsaid: [String]) throws {
    let file = "'\(try #require(SharedFiles.nearest))'/logs/issues/\(number)-*.log"
    let outcome = try Sandbox().run("cp \(file) x.log; raft-trace check x.log; raft-trace stats x.log")
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    for words in said { #expect(text.contains(words)) }
    for words in unsaid { #expect(!text.contains(words)) }
  }

  @Test("RabbitMQ's confirmed writes seem lost behind a restored backup, and not behind a kill")
  func lostWrites() throws {
    let logs = "'\(try #require(SharedFiles.nearest))'/logs/rabbitmq-3.10"
    for (scenario, isLost) in [("s8", true), ("s2", false)] {
      let outcome = try Sandbox().run(
        "cd \(logs)/\(scenario)-*; raft-trace check --output json n?.log* client.jsonl*")
      #expect(outcome.status == 0)
      #expect(outcome.output.contains("possibleLosses") == isLost)
      #expect(outcome.output.contains("105 writes acknowledged before term 2") == isLost)
    }
  }
}
