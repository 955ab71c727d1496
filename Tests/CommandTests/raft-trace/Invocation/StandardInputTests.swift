import RaftTraceTestSupport
import Testing

@Suite("Standard input", .long, .serialized)
struct StandardInputTests {
  @Test(
    "Standard input and gzip are read as they are",
    arguments: [
      "cat samples/etcd-two-leaders/n3.log | raft-trace check --only ElectionSafety - samples/etcd-two-leaders/n[12].log",
      "gzip -c samples/etcd-two-leaders/n3.log | raft-trace check --only ElectionSafety - samples/etcd-two-leaders/n[12].log",
    ])
  func standardInput(_ command: String) throws {
    let outcome = try Sandbox().run(command)
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("standard input:73"))
  }

  @Test("The format of a pipe is found after routine lines, as that of a file is")
  func routineLinesFirst() throws {
    let outcome = try Sandbox().run(
      """
      (yes 'waiting for the volume to be mounted' | head -n 10000; cat samples/etcd-two-leaders/n3.log) | raft-trace check
      """)
    #expect(outcome.output.contains("Read 10,181 lines of 1 etcd log."))
    #expect(outcome.output.contains("standard input:100"))
  }
}
