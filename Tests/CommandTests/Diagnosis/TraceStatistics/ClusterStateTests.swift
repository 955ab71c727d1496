import Foundation
import RaftTraceTestSupport
import Testing

@Suite("The state of a cluster, and what happened earlier", .long, .serialized)
struct ClusterStateTests {
  /// The first six lines and the whole screen, each as one line.
  private func screen(_ folder: String, _ options: String = "") throws -> (top: String, all: String) {
    let output = try Sandbox().run("cd Tests/\(folder) && raft-trace check \(options) *.log*").output
    let lines = output.split(separator: "\n", omittingEmptySubsequences: false)
    let texts = [lines.prefix(6), lines[...]].map {
      $0.flatMap { $0.split(separator: " ") }.joined(separator: " ")
    }
    return (texts[0], texts[1])
  }

  @Test(arguments: [
    (
      "Diagnosis/MultiDayLogs/week-healthy-now",
      ["NO FAULT n3 leads term 5", "all 3 voters", "last 30 hours"],
      "31 h ago The cluster refused writes", "To fix"
    ),
    (
      "Diagnosis/MultiDayLogs/replaced-members-replaced", ["NO FAULT n2 leads term 3", "all 5 voters"],
      "2 days ago n1 was removed", "To confirm"
    ),
    (
      "Diagnosis/MultiDayLogs/nomad-week-healthy-now", ["NO FAULT n3.global leads term 4"],
      "5 servers were restarted, one after another", "RPC byte"
    ),
    (
      "Diagnosis/MultiDayLogs/consul-week-healthy-now-last-day",
      ["NO FAULT", "Check that these 2 are all the servers"],
      "23 hours", "leads"
    ),
    (
      "Diagnosis/MultiDayLogs/nomad-week-two-faults",
      ["DEGRADED n2.global is down", "disk of n1.global is full"], "5 times",
      "keeps losing"
    ),
    (
      "Diagnosis/MultiDayLogs/down-and-starved-crash-loop",
      ["DEGRADED n2 is down", "read-only", "One more failure"],
      "down for 60 min", "was down"
    ),
    (
      "Diagnosis/LostQuorums/three-faults",
      ["OUTAGE The cluster has had no leader since 01:04:29, because n3, n4 and n5 are out"],
      "n3 down for 26 min", "too long"
    ),
    (
      "Diagnosis/LostQuorums/down-and-starved", ["DEGRADED", "keeps losing its leader", "n2 is down"],
      "n3 unstable",
      "n3 is down"
    ),
    (
      "Diagnosis/LostQuorums/two-cluster-ids", ["DEGRADED m3 is outside the cluster", "m2 leads term 3"],
      "cluster ID",
      "unreachable for"
    ),
    (
      "Diagnosis/DisasterRecoveries/ovn-northbound-and-southbound",
      ["NO FAULT n1-nb leads", "In another cluster"], "-sb leads",
      "split"
    ),
    (
      "Diagnosis/DisasterRecoveries/etcd-force-removes-others", ["n2 leads term 3"], "Read 3 etcd logs",
      "No other server"
    ),
    ("../Clusters/Recordings/consul-5306-partition", ["DEGRADED", "n3 was removed"], "cut off", "NO FAULT"),
    (
      "../Clusters/Recordings/etcd-7-kill", ["NO FAULT n1 leads term 3", "Shortly before, n2 crashed"],
      "Earlier", "To fix"
    ),
  ])
  func theFirstLinesGiveTheState(folder: String, top: [String], below: String, absent: String) throws {
    let screen = try screen("Fixtures/\(folder)")
    for text in top { #expect(screen.top.contains(text)) }
    #expect(screen.all.contains(below))
    #expect(!screen.all.contains(absent))
  }

  @Test(arguments: [
    ("--since 2026-12-20T18:00 --until 2026-12-20T19:00", "DEGRADED n4.global crashed or was killed"),
    ("--since 2026-12-20T20:00 --until 2026-12-20T21:00", "NO FAULT The logs show no incident between"),
    ("--since 2026-12-25T20:00 --until 2026-12-25T21:00", "the state at that time is unknown"),
    ("--since 2h", "no incident in their last 2 hours"),
  ])
  func aPeriodTakesThePlaceOfTheEnd(options: String, expected: String) throws {
    #expect(
      try screen("Fixtures/Diagnosis/MultiDayLogs/nomad-week-healthy-now", options).top.contains(expected))
  }

  @Test(arguments: [
    (["[ERR] JetStream cluster could not frobnicate"], "UNKNOWN The server logged errors"),
    (
      ["a", "b"].map { "[WRN] JetStream cluster stream 'A > \($0)' has NO quorum, stalled." },
      "either group"
    ),
  ])
  func aPasteWithErrorsIsNotCalledHealthy(lines: [String], expected: String) throws {
    let text = lines.map { "[1] 2026/03/02 09:10:00.120000 \($0)\n" }.joined()
    let output = try Sandbox().run("raft-trace check --input-format nats - <<'END'\n\(text)END\n").output
    #expect(output.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(expected))
    #expect(!output.contains("NO FAULT"))
  }
}
