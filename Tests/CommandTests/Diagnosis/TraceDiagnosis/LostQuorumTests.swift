import Foundation
import RaftTraceTestSupport
import Testing

@Suite("Lost quorums, recurring faults and two cluster IDs", .long, .serialized)
struct LostQuorumTests {
  private func run(_ command: String, in folder: String) throws -> String {
    try Sandbox().run("cd Tests/Fixtures/Diagnosis/LostQuorums/\(folder) && \(command)").output
      .split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(arguments: [
    (
      "tally",
      [
        "cannot reach maple-1 and maple-2", "needs 2 of the 3 voters",
        "maple-1 refuses connections",
      ],
      "8201 is unreachable"
    ),
    (
      "../MisleadingLogs/quote-shows-prefix-not-message", ["Server 5 needs 2 of at most 3 voters"],
      "the cluster has no"
    ),
    ("two-voters", ["no leader, because 3fa1c07be2d94a15 has no route", "needs both voters"], "Also seen"),
    ("elected-learner", ["vc leads term 5", "va is unreachable"], "no quorum"),
    ("no-voters", ["k7.log:4 server 7 could not start an election because it knows no voters"], "CONFORMS"),
    (
      "two-cluster-ids",
      [
        "m3 is outside the cluster", "m1 and m2 reject its cluster ID",
        "m1 and m2 form the cluster, in which m2 leads term 3",
      ],
      "add the log"
    ),
    (
      "three-faults", ["n3, n4 and n5 are out", "3 of the 5 voters", "Cause: n5 was shut down", "Start n5"],
      "Also seen"
    ),
    ("stalling-leaders", ["probably keeps losing its leader (5 times", "stalled"], "was unreachable"),
    (
      "down-and-starved",
      [
        "losing its leader (8 times", "n3 sends its heartbeats late",
        "n2 is down, because it cannot write to a read-only",
      ], "n3 is down"
    ),
  ])
  func report(folder: String, said: [String], unsaid: String) throws {
    let text = try run("raft-trace check *", in: folder)
    #expect(said.allSatisfy(text.contains) && !text.contains(unsaid), "\(text)")
  }

  @Test(arguments: ["/Voter maple-2/d", "s/maple-2/maple-1/g", "s/votesNeeded=2/votesNeeded=3/"])
  func aTallyProvesNothingIfTooFewRequestsFailed(edit: String) throws {
    let text = try run("sed '\(edit)' maple-0.log | raft-trace check -", in: "tally")
    #expect(
      text.contains("has no leader") && !text.contains("3 voters") && !text.contains("last count"), "\(text)")
  }

  @Test(arguments: [4, 12])
  func onlyAFinishedRoundShowsTheMajority(lines: Int) throws {
    let text = try run("head -\(lines) etcd.log | raft-trace check -", in: "two-voters")
    #expect(text.contains("has no leader"), "\(text)")
    #expect((text.contains("needs 2 votes") || text.contains("needed 2")) == (lines > 4), "\(text)")
  }

  @Test func jsonHasTheMissingVotersAndTheEndOfAnIncident() throws {
    let text = try run("raft-trace check --json *", in: "three-faults")
    let report = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    let incidents = try #require(report?["incidents"] as? [[String: Any]])
    let voters = incidents.first?["missingVoters"] as? [[String: Any]]
    #expect(voters?.map { $0["cause"] as? String } == ["Killed", "NetworkPartition", "ShutDown"])
    #expect(incidents.first?["end"] == nil)
    let stall = try #require(incidents.first { $0["cause"] as? String == "Paused" })
    #expect((stall["end"] as? String)?.hasPrefix("2026-12-21T18:38:2") == true)
    #expect((stall["age"] as? Int).map { $0 / 3_600_000_000_000 } == 30)
  }
}
