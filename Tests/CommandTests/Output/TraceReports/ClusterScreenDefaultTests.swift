import RaftTraceTestSupport
import Testing

@Suite("A cluster's first screen asserts no default")
struct ClusterScreenDefaultTests {
  @Test(
    arguments: TestScale.sample(
      [
        ("service-check", ["UNKNOWN", "Check passed"], "FAULT"),
        ("client-certificate", ["UNKNOWN", "certificate has expired"], "restart the server"),
        ("corrupt-alarm", ["OUTAGE", "follower-peer-id=n3", "If confirmed", "alarm disarm"], "DEGRADED"),
        ("voter-added-early", ["NO FAULT", "21:28:22 The cluster", "added as a voter"], "quorum"),
        ("tail-after-restart", ["UNKNOWN"], "crash"),
        ("sealed-json", ["OUTAGE", "not unsealed"], "n1 leads"),
        ("frozen-leader", ["UNKNOWN", "No line shows n3 taking part"], "NO FAULT"),
        ("lost-digit", ["n2.log.gz:14 may be truncated"], "VIOLATES"),
        ("tail-after-removal", ["CONFORMS"], "Start n1"),
        ("connected-without-leader", ["UNKNOWN", "n2 taking part"], "NO FAULT"),
        ("election-before-outage", ["no leader"], "Signs of recovery"),
        ("sealed-tails", ["no leader", "the server of n2.log"], "2 others"),
        ("timeout-after-recovery", ["n3.global leads term 3"], "DEGRADED"),
        ("hang-after-recovery", ["DEGRADED"], "NO FAULT"),
        ("tail-after-leave", ["unless it has left for good"], "has not joined"),
        ("client-agent", ["UNKNOWN", "RPC failed to server"], "between all servers"),
        ("candidate-after-failed-join", ["no leader"], "cannot join"),
      ]))
  func screen(folder: String, said: [String], unsaid: String) throws {
    let output = try Sandbox().run(
      "cd Tests/Fixtures/Diagnosis/AmbiguousLogs/\(folder) && raft-trace check *.log.gz"
    )
    .output
    let text = output.replacing(/\s+/, with: " ")
    #expect(said.allSatisfy(text.contains) && !text.contains(unsaid), "\(output)")
  }
}
