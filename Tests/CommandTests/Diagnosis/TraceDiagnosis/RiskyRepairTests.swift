import RaftTraceTestSupport
import Testing

@Suite("No symptom is repaired while data is at risk")
struct RiskyRepairTests {
  private static let split = "Tests/Fixtures/Diagnosis/DisasterRecoveries/etcd-force-on-other-port"
  private static let precaution = "can now destroy data"

  @Test(
    arguments: TestScale.sample([
      "check", "check --details", "check --json", "check --output-format markdown",
      "check --output-format sarif",
      "check --output-format junit", "stats --details", "stats --json", "view --no-open -o -",
    ]))
  func aForcedMemberIsNotStarted(command: String) throws {
    let report = try Sandbox().run("raft-trace \(command) \(Self.split)/*").words
    #expect(report.contains("split in two"))
    #expect(!report.contains(/[Ss]tart (elm|it|the peer)/), "\(report)")
  }

  @Test(.long) func aProbableSplitAsksForABackup() throws {
    let report = try Sandbox().run("cd \(Self.split) && raft-trace check *").words
    #expect(report.contains("First: Back up each side with `etcdctl snapshot save"))
    #expect(report.contains("do not restart or reconnect it"))
    #expect(!report.contains("ss -ltnp"), "the forced member's absence is no fault of its own")
  }

  @Test(.long) func theOnlyCopyIsNotStartedBesideAWipedMajority() throws {
    let logs = "Tests/Fixtures/Diagnosis/DisasterRecoveries/etcd-third-not-restarted/*"
    let report = try Sandbox().run("raft-trace check --json \(logs)").words
    #expect(!report.contains("Start n3"))
    #expect(report.contains(Self.precaution))
  }

  @Test(
    .long,
    arguments: TestScale.sample([
      ("Diagnosis/DisasterRecoveries/etcd-founder-alone", "Find out which cluster has the data"),
      ("Diagnosis/RiskyRepairs/etcd-wal-owned-by-root", "Start n2 with its data directory"),
    ]))
  func otherRepairsRemain(folder: String, repair: String) throws {
    let report = try Sandbox().run("raft-trace check --json Tests/Fixtures/\(folder)/*").words
    #expect(report.contains(repair))
  }
}
