import RaftTraceTestSupport
import Testing

@Suite("A truncation below the commit index is no commit")
struct TruncatedCommitTests {
  private static func line(_ event: String, _ keys: String, commit: Int, last: Int, term: Int = 2) -> String {
    let state = #""currentTerm":\#(term),"role":"follower","commitIndex":\#(commit),"lastLogIndex":\#(last)"#
    return #"{"server":"a","event":"\#(event)"\#(keys),"after":{\#(state),"lastLogTerm":1}}"#
  }

  private static func request(after index: Int, of term: Int) -> String {
    let keys =
      #""from":"b","to":"a","term":2,"prevLogIndex":\#(index),"prevLogTerm":\#(term),"leaderCommit":2"#
    return line(
      "messageReceived", #","message":{"type":"AppendEntriesRequest",\#(keys),"entries":[]}"#, commit: 0,
      last: 2)
  }

  /// a has two entries of term 1.
  ///
  /// It must reject line 2, so only entry 1 is verified when it commits both at line 4.
  private static let lines = [
    line("start", "", commit: 0, last: 2, term: 1), request(after: 2, of: 2), request(after: 1, of: 1),
    line("committed", #","index":2"#, commit: 2, last: 2),
    line("logTruncated", #","index":2"#, commit: 2, last: 1),
    line("observed", "", commit: 2, last: 1),
  ]

  private func check(_ options: String) throws -> String {
    let sandbox = try Sandbox()
    try sandbox.write(Self.lines.joined(separator: "\n") + "\n", to: "t.ndjson")
    return try sandbox.run("raft-trace check \(options) t.ndjson").output
  }

  @Test func `The commit index is cited at the line that set it, and only the truncation is blamed`() throws {
    let report = try check("--details --only CommitLeLast")
    #expect(report.contains("a's log ends at entry 1, although its commit index is 2"))
    #expect(report.contains(/t\.ndjson:4 +a's commit index is 2/))
    #expect(report.contains(/t\.ndjson:5 +a's log ends at entry 1 \(term 1\) ← first wrong line/))
    #expect(report.split(separator: "← first wrong line").count == 2)
  }

  @Test func `A request that had to be rejected verifies nothing`() throws {
    let report = try check("--complete")
    #expect(report.contains("\n> t.ndjson:4 "))
    #expect(report.contains("a raised its commit index to 2, but the requests allowed at most 1."))
  }
}
