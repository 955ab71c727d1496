import RaftTraceTestSupport
import Testing

@Suite("A cluster's state follows from the servers that take part", .long)
struct RollCallTests {
  private func run(_ options: String, in folder: String) throws -> Sandbox.Outcome {
    try Sandbox().run("cd Tests/Fixtures/Diagnosis/AbsentServers/\(folder) && raft-trace check \(options) *")
  }

  @Test(arguments: [
    ("all-sealed-after-power-cut", "n1, n2 and n3 were started but not unsealed", 1, 1),
    ("empty-log-after-rotation", "A leader needs 2 of the 3 voters", 1, 1),
    ("evicted-server-clears-alarm", "removed n3.global by itself", 1, 0),
    ("frozen-leader-called-healthy", "n3 probably takes no part", 1, 0),
    ("minority-pair-hides-partition", "n1 and n2 are unreachable", 1, 0),
    ("new-address-makes-two-servers", "n2 started at the new address", 1, 0),
    ("outage-passes-without-a-log", "FAULT n2 is down", 1, 2),
    ("past-sealed-time-called-crash", "n1, n2 and n3 took no part in Raft", 0, 0),
    ("power-cut-called-healthy", "all servers probably stopped together", 0, 0),
    ("recovered-but-still-faulty", "NO FAULT n3 leads term 5", 0, 0),
    ("repaired-stray-still-degraded", "NO FAULT n2 leads term 2", 0, 0),
    ("servers-that-left-called-down", "no unplanned incident", 0, 0),
  ])
  func state(folder: String, said: String, degraded: Int32, outage: Int32) throws {
    let outcome = try run("--fail-on degraded", in: folder)
    let screen = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(screen.contains(said), "\(screen)")
    #expect(outcome.status == degraded)
    #expect(try run("--fail-on outage", in: folder).status == outage)
  }

  @Test func aPowerCutIsNoAllClear() throws {
    let outcome = try run(
      "--fail-on outage --since 23:48:05 --until 23:48:15", in: "power-cut-called-healthy")
    #expect(outcome.status == 2)
  }

  @Test func aRemovalOnRequestIsNoEviction() throws {
    let folder = "Tests/Fixtures/Diagnosis/AbsentServers/dead-server-removed-on-request"
    #expect(try Sandbox().run("raft-trace check \(folder)/*").output.contains("NO FAULT"))
  }

  @Test func aLeaderThatNobodyHearsDoesNotRuleOutAnOutage() throws {
    #expect(try run("--fail-on outage", in: "one-returns-after-power-cut").status == 2)
  }

  @Test func aLogThatWasCopiedEarlyRaisesNoAlarm() throws {
    #expect(try run("--fail-on degraded", in: "next-leader-copied-early").status != 1)
  }
}
