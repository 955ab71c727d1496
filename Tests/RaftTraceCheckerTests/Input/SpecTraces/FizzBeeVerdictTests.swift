import RaftTraceTestSupport
import Testing

@testable import RaftTraceChecker

@Suite(
  "FizzBee's own counterexamples",
  .enabled(if: ExternalFolder.traces.isGiven, "\(ExternalFolder.traces.skipReason)"))
struct FizzBeeVerdictTests {
  /// What only the calls prove: a deposed leader sends AppendEntries, and a leader has received too few votes.
  private static let provenByCalls = [
    "c2_SMS": ["ElectionSafety", "FollowerCommitBound"], "le_no_quorum": ["LeaderHasQuorum"],
  ]

  @Test(
    "Each form of a counterexample violates what FizzBee says it does",
    arguments: [
      ("c2_CIMON", ["CommitMonotonic"]),
      ("c2_SMS", ["CommittedNeverOverwritten", "LeaderCompleteness", "StateMachineSafety"]),
      ("le_no_quorum", ["ElectionSafety"]),
      ("le_volatile_vote", ["ElectionSafety", "OneVotePerTerm", "VoteDurable"]),
      // No violation of Raft: nothing is left to do, and a vote is kept when a leader is followed into a new term.
      ("le_deadlock", []), ("le_votedfor", []),
    ])
  func verdicts(run: String, expected: [String]) throws {
    for file in ["error-graph.json", "console.txt", "nodes_errors.pb"] {
      let path = try ExternalFolder.traces.path("fizzbee/\(run)/\(file)")
      let report = try TestTrace(paths: [path]).check()
      let further = file == "console.txt" ? [] : Self.provenByCalls[run] ?? []
      #expect(
        Set(report.violations.map(\.name)).sorted() == (expected + further).sorted(), "\(run)/\(file)")
      if expected.isEmpty { expectNoAlarm(report, "\(run)/\(file)") }
    }
  }
}
