import RaftTraceTestSupport
import Testing

@Suite("Converting logs with unread lines", .long)
struct ConvertedDoubtTests {
  @Test("A truncated election line keeps the converted trace inconclusive")
  func truncatedElection() throws {
    let sandbox = try Sandbox()
    let log = "samples/etcd-leader-killed/n1.log"
    _ = try sandbox.run("sed '/became leader at term 3/q' \(log) | head -c -3 > a.log")
    #expect(try sandbox.run("raft-trace check a.log").status == 2)
    let outcome = try sandbox.run("raft-trace convert -o a.ndjson a.log; raft-trace check a.ndjson")
    #expect(outcome.status == 2)
    #expect(outcome.output.hasPrefix("INCONCLUSIVE") && outcome.output.contains("conversion"))
  }
}
