import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Logs of real clusters get the right verdict")
struct RealClusterVerdictTests {
  private func check(_ files: [String], symbols: TraceSymbols = TraceSymbols()) throws -> CheckReport {
    let result = try TraceChecker.check(sources: InputFiles(files).open(), symbols: symbols)
    #expect(result.readErrors == [])
    return result.report
  }

  @Test(
    "etcd's server logs conform, in any order of the files, at the default level too", .long,
    arguments: TestScale.sample([
      "etcd-3.5/s1-clean", "etcd-3.5/s1b-default-level", "etcd-3.5/s2-kill9-leader",
      "etcd-3.5/s3-partition-leader",
      "etcd-3.5/s5-members-transfer", "etcd-3.5/s6-snapshot-install", "etcd-3.4/s1-clean",
      "etcd-3.4/s1b-default-level", "etcd-3.4/s3-partition-leader", "etcd-3.4-capnslog/s1-clean",
      "etcd-3.4-capnslog/s3-partition-leader",
    ]))
  func etcdLogs(_ scenario: String) throws {
    let files = RealCluster(scenario).logs
    try #require(files.count >= 3)
    for order in [files, files.reversed()] {
      let report = try check(order)
      #expect(report.verdict == .conforms)
      #expect(report.violated == [])
      #expect(report.status(.electionSafety) == .held)
      #expect(report.status(.voteUpToDate) == .held)
    }
  }

  @Test("Two of three wiped disks: two leaders of term 2, with their two lines as witnesses", .long)
  func wipedMajority() throws {
    let files = RealCluster("etcd-3.5/s8-wipe-majority").logs
    for order in [files, files.reversed()] {
      let symbols = TraceSymbols()
      let report = try check(order, symbols: symbols)
      #expect(report.verdict == .violates)
      let violation = try #require(report.violations.first { $0.property == .electionSafety })
      let lines = violation.witnesses.map { symbols.describe($0.position).split(separator: "/").last }
      #expect(Set(lines) == ["n3.log.gz:82", "n2.log.gz:731"])
    }
  }

  @Test("A wiped server elects a leader without committed entries", .long)
  func lostCommits() throws {
    let files = RealCluster("etcd-3.4/s8b-wipe-one-loses-commits").logs
    let report = try check(files)
    #expect(report.violated.contains(.leaderCompleteness))
  }

  @Test(
    "Correct runs of hashicorp/raft, dqlite and PySyncObj conform, in any order of the files",
    arguments: TestScale.sample([
      "hashicorp-1.1/s1-clean", "hashicorp-1.7/s1-clean", "hashicorp-1.7/s1j-clean-json-format",
      "hashicorp-1.7/s2-kill9-leader", "hashicorp-1.7/s3-partition-leader",
      "hashicorp-1.7/s5-members-transfer",
      "dqlite/s1-clean", "dqlite/s2-kill9-leader", "pysyncobj/s1-clean", "pysyncobj/s1s-clock-skew",
      "pysyncobj/s2-kill9-leader",
    ]))
  func correctRuns(_ scenario: String) throws {
    let files = RealCluster(scenario).logs
    try #require(files.count >= 3)
    for order in [files, files.reversed()] {
      let report = try check(order)
      #expect(report.violated == [])
      #expect(report.verdict == .conforms)
    }
  }

  @Test("hashicorp/raft with two of three disks wiped: two leaders of term 2")
  func wipedHashicorpMajority() throws {
    let files = RealCluster("hashicorp-1.7/s8b-wipe-majority").logs
    for order in [files, files.reversed()] {
      let symbols = TraceSymbols()
      let report = try check(order, symbols: symbols)
      let violation = try #require(report.violations.first { $0.property == .electionSafety })
      let lines = violation.witnesses.map { symbols.describe($0.position).split(separator: "/").last }
      #expect(Set(lines) == ["n3.log.gz:20", "n1.log.gz:30"])
    }
  }

  @Test("dqlite with a restored backup: the leader of term 2 lacks what was committed in term 1", .long)
  func restoredBackup() throws {
    let report = try check(RealCluster("dqlite/s8-restored-backup-loses-commits").logs)
    #expect(report.violated.contains(.leaderCompleteness))
    #expect(report.violated.contains(.committedNeverOverwritten))
  }

  @Test("NATS from a restored backup: two snapshots of one stream that no one log has", .long)
  func divergedStream() throws {
    #expect(
      try check(RealCluster("nats-2.15/s8c-restored-backup-loses-commits").logs).violated == [
        .stateMachineSafety
      ])
  }

  @Test("PySyncObj without a journal: two values at one index, and applied entries truncated", .long)
  func noJournal() throws {
    let report = try check(RealCluster("pysyncobj/s8-default-no-journal").logs)
    #expect(report.violated.contains(.stateMachineSafety))
    #expect(report.violated.contains(.committedNeverOverwritten))
  }
}
