import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Data directories of real servers, and the responses to their clients")
struct DurableRealTests {
  private static let systems = ["etcd-3.4", "etcd-3.5", "ovsdb-3.1"]
  private static let histories = systems + ["hashicorp-1.7", "nats-2.15", "dqlite", "rabbitmq-3.10"]

  private func check(_ cluster: RealCluster, _ suffixes: [String]) throws -> CheckReport {
    try TestTrace(paths: cluster.files(endingIn: suffixes)).check()
  }

  private func violated(_ report: CheckReport) -> [PropertyKind] {
    report.properties.filter { $0.status == .violated }.map(\.kind)
  }

  @Test(
    "Disks of conforming runs conform; those of the others show that committed entries were lost", .long,
    arguments: systems.flatMap(RealCluster.runs(of:)))
  func disks(cluster: RealCluster) throws {
    let report = try check(cluster, [".wal.jsonl.gz", ".db.gz"])
    if cluster.losesData {
      #expect(violated(report).contains(.stateMachineSafety) || violated(report).contains(.logMatching))
    } else {
      #expect(report.verdict == .conforms)
      #expect(report.properties.first { $0.kind == .logMatching }?.status == .held)
    }
  }

  @Test(
    "Clients lost no acknowledged write where the answers name places, but in the runs that lose", .long,
    arguments: histories.flatMap(RealCluster.runs(of:)))
  func clients(cluster: RealCluster) throws {
    let report = try check(cluster, ["client.jsonl.gz"])
    if !cluster.losesData { expectNoAlarm(report) }
    let answersNamePlaces = ["etcd", "hashicorp", "nats"].contains(where: cluster.name.hasPrefix)
    #expect(violated(report) == (cluster.losesData && answersNamePlaces ? [.ackedSurvives] : []))
    #expect(report.properties.first { $0.kind == .linearizability }?.status == .notObservable)
  }

  @Test("NATS gave the places of acknowledged messages to others")
  func nats() throws {
    let cluster = RealCluster("nats-2.15/s8c-restored-backup-loses-commits")
    let report = try check(cluster, ["client.jsonl.gz"])
    #expect(violated(report) == [.ackedSurvives])
    #expect(report.violations.first?.witnesses.map(\.position.line) == [145, 146])
  }
}
