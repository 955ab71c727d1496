import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Logs of ScyllaDB")
struct ScyllaDBLogTests {
  private static let server = "aaaaaaaa-aaaa-4aaa-8aaa-aaaaaaaaaaaa"
  private static let tablet =
    "sc_groups_manager - update(): starting raft server for tablet 55:0, group id 77"

  private static func start(_ version: String, group: String = "99") -> [String] {
    [
      "init - Scylla version \(version).0-0.5a with build-id 6b starting ...",
      "raft_group0 - Server \(server) is starting group 0 with id \(group)",
    ]
  }

  private static func append(term: Int, tag: String = server) -> String {
    "raft - append_entries[\(tag)] received ct=\(term), prev idx=4 prev term=1 commit idx=4, idx=0 num entries=0"
  }

  private func check(_ messages: [String]) throws -> CheckResult {
    let lines = zip(10..., messages).map { "INFO  2031-05-06 07:08:\($0),250 [shard 0:strm] \($1)\n" }
    return try TextFiles(lines.joined(), name: "s1.log").check()
  }

  @Test("Each group has its own terms, which must not fall", arguments: [3, 2])
  func groups(last: Int) throws {
    let ofTablet = [Self.tablet, Self.append(term: 3, tag: "sc-77"), Self.append(term: last, tag: "sc-77")]
    let result = try check(Self.start("2026.3") + [Self.append(term: 9)] + ofTablet + [Self.append(term: 9)])
    #expect(result.report.groups == 2)
    #expect(result.violations.map(\.group) == (last == 3 ? [] : ["77"]))
  }

  @Test("Trace lines that may belong to any group are not compared")
  func untaggedGroups() throws {
    let higher = Self.append(term: 9)
    let lower = Self.append(term: 3)
    #expect(try check(Self.start("2026.2") + [higher, lower]).verdict == .violates)
    #expect(try check(Self.start("2026.2") + [higher, Self.tablet, lower]).violations.isEmpty)
    #expect(try check(["raft_group0 - gaining leadership", higher, lower]).violations.isEmpty)
  }

  @Test("A new group 0 has its own terms")
  func recovery() throws {
    let recovered = Self.start("2025.2", group: "88") + [Self.append(term: 2)]
    let result = try check(Self.start("2025.2") + [Self.append(term: 9)] + recovered + recovered)
    #expect(result.report.groups == 2)
    #expect(result.violations.isEmpty)
    #expect(result.diagnosis.warnings.map(\.kind.name) == ["ClusterRecreated"])
  }
}
