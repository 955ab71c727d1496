import Foundation
import RaftTraceTestSupport
import Testing

@Suite("The state of a cluster when its logs end")
struct FinalPhaseTests {
  private func run(_ command: String = "check", in folder: String) throws -> Sandbox.Outcome {
    try Sandbox().run("cd Tests/Fixtures/Diagnosis/\(folder) && raft-trace \(command) *")
  }

  private func firstLine(in folder: String) throws -> String {
    String(try run(in: folder).output.prefix { $0 != "\n" })
  }

  private func expect(_ parts: [String], inOrderIn text: String) {
    var rest = text[...]
    for part in parts {
      guard let found = rest.firstRange(of: part) else {
        Issue.record("“\(part)” is missing or out of order in: \(text)")
        return
      }
      rest = rest[found.upperBound...]
    }
  }

  @Test(.long) func theFirstLineSaysThatTheClusterIsDown() throws {
    #expect(
      try firstLine(in: "MisleadingLogs/first-line-hides-the-outage")
        == "CONFORMS – the cluster is probably down; no safety violation in elections")
    #expect(try !firstLine(in: "MisleadingLogs/fault-ends-at-its-last-error").contains("the cluster"))
  }

  @Test(.long) func aFaultLastsUntilItsServerHasALeader() throws {
    let report = try run(in: "MisleadingLogs/fault-ends-at-its-last-error").words
    #expect(report.contains("ash had no leader for about 12 s."))
    #expect(!report.contains("no incident in their last"))
  }

  @Test func aFaultEndsInAShortTail() throws {
    let folder = "MisleadingLogs/finished-restart-in-a-tail-is-a-fault"
    let report = try run("check --details", in: folder).words
    #expect(report.contains("NO FAULT"))
    #expect(!report.contains("file:"), "\(report)")
    #expect(!report.contains("The log of east is missing"))
  }

  @Test(
    arguments: TestScale.sample([
      "MisleadingLogs/failed-start-told-as-over", "DisasterRecoveries/consul-bad-peers-file",
    ]))
  func aFailedStartLastsUntilTheNextStart(folder: String) throws {
    let report = try run(in: folder).words
    #expect(report.contains("is down, because it could not apply its recovery file"), "\(report)")
    #expect(report.contains("python3 -m json.tool FILE"))
    #expect(!report.contains("replaced the membership"))
  }

  @Test(.long) func aRecoveryWithoutALeaderIsNoAllClear() throws {
    #expect(try run(in: "DisasterRecoveries/vault-bad-peers-file").words.contains("UNKNOWN"))
  }

  @Test func theIDOfAClusterIsNoServer() throws {
    let report = try run(in: "MisleadingLogs/cluster-id-named-as-a-server").words
    #expect(report.contains("6481aedf431ba8af and fd21e1fb1c4c714d have a different cluster ID"))
  }
}
