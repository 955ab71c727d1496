import RaftTraceTestSupport
import Testing

@Suite("A recovery that is forced on a working cluster puts data at risk, and no other does", .long)
struct ForcedRecoveryTests {
  private static let recoveries = "Tests/Fixtures/Diagnosis/DisasterRecoveries"

  private func report(_ command: String = "check *", in folder: String) throws -> String {
    try Sandbox().run("cd \(Self.recoveries)/\(folder) && raft-trace \(command)").words
  }

  @Test(arguments: [
    ("etcd-force-evicts-majority", "n1 and n3", "still ran"),
    ("etcd-force-evicts-in-a-loop", "n2 and n3", "still ran"),
    ("etcd-force-on-killed-leader", "n1 and n2", "still ran"),
    ("etcd-force-then-others-stopped", "n2 and n3", "probably still ran"),
  ])
  func theMembersThatWereLeftBehindAreNamed(folder: String, holders: String, deed: String) throws {
    let text = try report(in: folder)
    #expect(text.hasPrefix("CONFORMS – data is at risk; no safety violation in elections FAULT"), "\(text)")
    #expect(text.contains("Data at risk: \(holders) may have acknowledged writes"), "\(text)")
    #expect(text.contains("Cause: \(holders) \(deed) the earlier cluster"), "\(text)")
    #expect(text.contains("First: Copy the data directory of every member. Do not start or wipe \(holders)"))
  }

  @Test(arguments: ["n1* n2*", "n2* n3*"])
  func oneEvictedMemberWithALeaderIsEnough(logs: String) throws {
    let text = try report("check --details \(logs)", in: "etcd-force-evicts-majority")
    #expect(text.contains("was told that it is no longer a member, and exited."), "\(text)")
  }

  @Test func anEvictionNeedsNoCommonClock() throws {
    let folder = "\(Self.recoveries)/etcd-force-evicts-majority"
    let text = try Sandbox().run(
      """
      for n in n1 n3; do gzip -dc \(folder)/$n.log.gz | sed 's/T09:/T08:/' > $n.log; done
      raft-trace check n1.log \(folder)/n2.log.gz n3.log
      """
    ).words
    #expect(text.contains("Data at risk: n1 and n3"), "\(text)")
  }

  @Test func aPeriodBeforeTheForcedStartHasNoRisk() throws {
    let text = try report("check --json --until 2027-01-04T09:00:00Z *", in: "etcd-force-evicts-majority")
    #expect(text.contains("\"verdict\"") && !text.contains("ForcedBesideQuorum"), "\(text)")
  }

  @Test(arguments: [
    "etcd-force-then-old-members-return", "etcd-force-after-removal", "etcd-3.4-force-new-cluster",
    "nomad-peers-file", "nomad-peers-file-on-all", "vault-peers-file",
  ])
  func aRecoveryFromALostQuorumIsNoFault(folder: String) throws {
    let text = try report(in: folder)
    #expect(text.contains("NO FAULT") && !text.contains("at risk"), "\(text)")
  }

  @Test(arguments: ["device or resource busy", "read-only file system", "permission denied"])
  func aRecoveryFileThatRemainsWasApplied(reason: String) throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      """
      2031-03-04T05:06:07.100Z [INFO]  agent.server: found peers.json file, recovering Raft configuration...
      2031-03-04T05:06:07.200Z [ERROR] agent: Error starting agent: error="Failed to start Consul server: \
      Failed to start Raft: recovery failed to delete peers.json, please delete manually (see peers.info for details): \
      remove /data/raft/peers.json: \(reason)"

      """, to: "n1.log")
    let text = try sandbox.run("raft-trace check n1.log").words
    #expect(text.contains("applied its recovery file but could not delete it"), "\(text)")
    #expect(text.contains("To fix it: Delete that file") && text.contains("replaced the membership"))
  }
}
