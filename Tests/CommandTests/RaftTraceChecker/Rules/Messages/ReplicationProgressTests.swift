import RaftTraceTestSupport
import Testing

@Suite("Reports on nextIndex and matchIndex", .long)
struct ReplicationProgressTests {
  @Test("The report states the leader's index, and that it cannot break safety")
  func cause() throws {
    let lines = [
      #"{"format":"raft-trace","version":2,"dialect":{"isComplete":true}}"#,
      #"{"event":"observed","server":"a","after":{"currentTerm":1,"role":"leader"},"#
        + #""volatile":{"nextIndex":{"b":2},"matchIndex":{"b":2}}}"#,
    ]
    let write = "printf '%s\\n' " + lines.map { "'\($0)'" }.joined(separator: " ") + " > t.ndjson"
    let outcome = try Sandbox().run("\(write); raft-trace check t.ndjson")
    #expect(outcome.status == 0)
    #expect(outcome.output.contains("a's nextIndex for b was 2, although its matchIndex was 2."))
    #expect(outcome.output.contains("This cannot break safety."))
  }
}
