import RaftTraceTestSupport
import Testing

@Suite("Logs of several servers in one file", .long, .serialized)
struct JoinedLogTests {
  private func words(_ text: String) -> String {
    text.split { $0.isWhitespace || $0 == "│" }.joined(separator: " ")
  }

  @Test(arguments: ["n1 n2 n3", "n3 n2 n1", "n2 n1 n3"])
  func joinedLogsGiveTheProofOfSeparateFiles(order: String) throws {
    let files = order.split(separator: " ").map { "samples/etcd-two-leaders/\($0).log" }.joined(
      separator: " ")
    func story(_ command: String) throws -> [String] {
      let output = try Sandbox().run(command).output
      return output.matches(of: /(?m)^(Cause: .*)|(n\d (?:becomes leader|restarts|votes for n2))/).map {
        String($0.0)
      }
    }
    let separate = try story("raft-trace check \(files)")
    #expect(separate.count == 6)
    #expect(try story("cat \(files) | raft-trace check -") == separate)
  }

  @Test func aLineWithoutTheCollectorsPrefixIsAnotherServers() throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      """
      2031-03-04 05:06:07.200100+00:00 [info] <0.251.0> queue 'q' in vhost '/': granting vote for {'%2F_q','rabbit@mq-c'} with last {index, term} {88,5} for term 6 previous term was 5
      mq-c  | 2031-03-04 05:06:07.203300+00:00 [notice] <0.377.0> queue 'q' in vhost '/': candidate -> leader in term: 6 machine version: 7, last applied 88

      """, to: "paste.log")
    let text = words(try sandbox.run("raft-trace check paste.log").output)
    #expect(
      text.contains("mq-c leads term 6") && !text.contains("restarted") && !text.contains("lost"), "\(text)")
  }
}
