import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A timestamp may put a lifetime in doubt, but never proves a violation")
struct LogPeriodTests {
  private func check(_ logs: [String]) throws -> CheckReport {
    let sources = logs.enumerated().map { ByteSource(bytes: Array($1.utf8), name: "n\($0 + 1).log") }
    return try TraceChecker.check(sources: sources, options: CheckOptions()).report
  }

  private func logs(_ run: String) throws -> [String] {
    try (1...3).map { try PackageFile.text("Tests/Fixtures/\(run)/n\($0).log.gz") }
  }

  private func line(_ message: String, day: Int) -> String {
    #"{"level":"info","ts":"2026-03-0\#(day)T10:00:00.100Z","logger":"raft","msg":"\#(message)"}"# + "\n"
  }

  @Test(
    "No pairing of one run's logs with a later run's violates", .long,
    arguments: [
      ("Verdict/RealClusters/etcd-3.5/", ["s1b-default-level", "s2-kill9-leader", "s3-partition-leader"]),
      ("Verdict/RealClusters/hashicorp-1.7/", ["s1-clean", "s2-kill9-leader", "s3-partition-leader"]),
      ("Verdict/RealClusters/dqlite/", ["s1-clean", "s2-kill9-leader"]),
      ("Verdict/RealClusters/pysyncobj/", ["s1-clean", "s2-kill9-leader"]),
      ("Diagnosis/DisasterRecoveries/etcd-", ["wipe-all", "restore", "third-not-restarted"]),
      ("Diagnosis/DisasterRecoveries/etcd-", ["force-new-cluster", "wipe-all"]),
    ])
  func pairings(prefix: String, names: [String]) throws {
    let runs = try names.map { try logs(prefix + $0) }
    for a in runs.indices {
      for b in runs.indices where a != b {
        for server in 0..<3 {
          var mixed = runs[a]
          mixed[server] = runs[b][server].split(separator: "\n").map {
            $0.replacing("2026-", with: a < b ? "2027-" : "2025-", maxReplacements: 1) + "\n"
          }.joined()
          #expect(try check(mixed).verdict != .violates, "\(names[a]) with n\(server + 1) of \(names[b])")
        }
      }
    }
  }

  @Test("Leaders of one term on different days are compared only if a log covers both days")
  func separateDays() throws {
    let first =
      line("1 received MsgVoteResp from 3 at term 7", day: 1) + line("1 became leader at term 7", day: 1)
    let second =
      line("2 received MsgVoteResp from 3 at term 7", day: 3) + line("2 became leader at term 7", day: 3)
    #expect(try check([first, second]).doubtsPeriods)
    #expect(try check([first + line("a line that is no event", day: 4), second]).verdict == .violates)
    #expect(try check([first, second.replacing("03-03", with: "03-01")]).verdict == .violates)
  }

  @Test(
    "With one clock shifted, a violation stays or is in doubt for that reason", .long,
    arguments: RealCluster.all.filter(\.losesData))
  func shiftedClock(_ run: RealCluster) throws {
    let trace = try TestTrace(paths: run.logs)
    let verdict = trace.check().verdict
    for (input, seconds) in [(0, 60), (1, -60), (2, 7200), (0, -7200)] as [(Int, Int64)] {
      var shifted = trace
      for i in trace.lines.indices where trace.lines[i].input == input {
        shifted.lines[i].event.time = trace.lines[i].event.time.map {
          WallTime(nanoseconds: $0.nanoseconds + seconds * 1_000_000_000)
        }
      }
      let report = shifted.check()
      #expect(
        report.verdict == verdict || verdict == .violates && report.doubtsPeriods, "\(input), \(seconds)")
    }
  }

  @Test("A leader that refuses the candidacy of its wiped voter is a survivor")
  func refusedCandidacy() throws {
    func log(_ messages: [String]) -> String {
      messages.enumerated().map { line($1, day: 1 + $0) }.joined()
    }
    let blank = "newRaft 2 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"
    let wiped = log([
      blank, "2 [logterm: 1, index: 3, vote: 0] cast MsgVote for 1 [logterm: 1, index: 3] at term 2",
      "raft.node: 2 elected leader 1 at term 2", blank, "2 became candidate at term 2",
      "2 received MsgVoteResp from 3 at term 2", "2 became leader at term 2",
    ])
    let leader = log(["1 received MsgVoteResp from 2 at term 2", "1 became leader at term 2"])
    let refusal = line(
      "1 [logterm: 2, index: 9, vote: 1] rejected MsgVote from 2 [logterm: 1, index: 3] at term 2", day: 5)
    #expect(try check([leader, wiped]).verdict == .inconclusive)
    #expect(try check([leader + refusal, wiped]).verdict == .violates)
  }

  @Test("A late timestamp does not make a survivor of a log that ends before the wipe", .long)
  func lateTimestamp() throws {
    var logs = try (1...3).map { try PackageFile.text("samples/etcd-two-leaders/n\($0).log") }
    let lines = logs[0].split(separator: "\n").map { String($0) + "\n" }
    let end = try #require(lines.firstIndex { $0.contains("elected leader") })
    for last in [lines[end], lines[end].replacing("T07:00", with: "T07:30")] {
      logs[0] = lines[..<end].joined() + last
      #expect(try check(logs).verdict == .inconclusive)
    }
  }
}

extension CheckReport {
  /// Whether the check is inconclusive because the periods of its logs do not overlap.
  fileprivate var doubtsPeriods: Bool {
    guard case .undecidedRestart(let restart, _)? = reservation, case .unseen = restart.kind else {
      return false
    }
    return verdict == .inconclusive
  }
}
