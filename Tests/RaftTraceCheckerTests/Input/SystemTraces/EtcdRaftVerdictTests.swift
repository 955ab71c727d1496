import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite(
  "Traces of etcd's raft library get the right verdict",
  .enabled(if: ExternalFolder.traces.isGiven, "\(ExternalFolder.traces.skipReason)"))
struct EtcdRaftVerdictTests {
  private func check(_ path: String) throws -> CheckReport {
    let result = try TraceChecker.check(paths: [path])
    #expect(result.readErrors == [])
    return result.report
  }

  @Test("Traces of etcd's raft library conform")
  func etcdTraces() throws {
    let files = try ExternalFolder.traces.files(in: "etcd-raft", endingIn: [".ndjson.gz"])
    try #require(files.count > 10)
    for file in files {
      let report = try check(file)
      #expect(report.violated == [], "\(file)")
      #expect(report.verdict == .conforms, "\(file)")
    }
  }

  @Test("A server that votes twice is found at the second vote, its unmodified twin conforms")
  func doubleVote() throws {
    let twins = try ExternalFolder.traces.files(in: "etcd-raft-faulty", endingIn: [".ok.ndjson"])
    try #require(twins.count == 3)
    for twin in twins { #expect(try check(twin).verdict == .conforms, "\(twin)") }
    let report = try check(ExternalFolder.traces.path("etcd-raft-faulty/double_vote.mut.ndjson"))
    #expect(report.violated.isSuperset(of: [.electionSafety, .oneVotePerTerm]))
    #expect(report.violations.compactMap(\.firstUnexplained).map(\.line).min() == 26)
  }

  @Test("A leader that commits without acknowledgements is found at the commit")
  func commitWithoutQuorum() throws {
    let report = try check(ExternalFolder.traces.path("etcd-raft-faulty/commit_quorum.mut.ndjson"))
    #expect(report.violated.contains(.commitQuorum))
    #expect(report.violations.compactMap(\.firstUnexplained).map(\.line).min() == 33)
  }

  @Test("A follower that accepts entries after a mismatch is found at its acknowledgement")
  func missingPreviousCheck() throws {
    let report = try check(ExternalFolder.traces.path("etcd-raft-faulty/no_prevlog_check.mut.ndjson"))
    #expect(report.violated.contains(.prevLogConform))
    #expect(report.violations.compactMap(\.firstUnexplained).map(\.line).min() == 131)
  }
}
