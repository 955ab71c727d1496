import RaftTraceTestSupport
import Testing

@Suite("The message that led to a wrong step", .long)
struct TriggerTests {
  @Test func `The loss of an acknowledged entry names the request that removed it`() throws {
    let outcome = try Sandbox().run(
      """
      raft-trace simulate --mutation truncate-always --seed 1 --max-steps 1500 > run.ndjson
      sed '1s/"isComplete":true/"isComplete":false/' run.ndjson | raft-trace check -
      """)
    let words = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("Only a conflict may remove the entries after that."), "\(outcome)")
  }
}
