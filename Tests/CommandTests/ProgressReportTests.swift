import RaftTraceTestSupport
import Testing

@Suite("Reports on nextIndex and matchIndex")
struct ProgressReportTests {
  @Test("The cause is the leader's index, and the report says if that alone is safe")
  func cause() throws {
    let lines = [
      #"{"format":"raft-trace","version":2,"dialect":{"isComplete":true}}"#,
      #"{"event":"observed","server":"a","after":{"currentTerm":1,"role":"leader"},"#
        + #""volatile":{"nextIndex":{"b":2},"matchIndex":{"b":2}}}"#,
    ]
    let write = "printf '%s\\n' " + lines.map { "'\($0)'" }.joined(separator: " ") + " > t.ndjson"
    let outcome = try Sandbox().run("\(write); raft-trace check t.ndjson")
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("Cause: a's nextIndex for b is 2, which Raft does not allow here."))
    #expect(outcome.output.contains("This alone does not break safety"))
  }
}
