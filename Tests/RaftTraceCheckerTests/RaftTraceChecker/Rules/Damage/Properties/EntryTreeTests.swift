import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The tree of entries decides Figure 3, also if lines are missing")
struct EntryTreeTests {
  private func violated(_ steps: String) throws -> Set<PropertyKind> {
    let forward = try TypedRun(steps).check(isComplete: false).violated
    let byServer = steps.split(separator: "; ").sorted { $0.prefix(1) > $1.prefix(1) }.joined(separator: "; ")
    #expect(try TypedRun(byServer).check(isComplete: false).violated == forward)
    return forward
  }

  @Test("Vote requests and one leaderCommit show the damage of Figure 8", arguments: [4, 5])
  func messages(fork: Int) throws {
    let steps = "e asks 3 \(fork) 2; e leads 3; a asks 4 5 2; a announces 4 5; e asks 5 900000 3; e leads 5"
    #expect(try violated(steps) == (fork < 5 ? [.leaderCompleteness] : []))
  }

  @Test("Commits on two branches conflict at any distance", arguments: [7, 8])
  func distantCommits(fork: Int) throws {
    let steps =
      "a asks 2 1 1; a announces 2 8; b asks 3 \(fork) 2; b leads 3; c asks 4 500000 3; c announces 4 900000"
    #expect(try violated(steps) == (fork < 8 ? [.leaderCompleteness, .stateMachineSafety] : []))
  }

  @Test(
    "An entry is found below any number of branches", arguments: TestScale.sample([2, 7, 8, 22]), [0, 1])
  func deepTree(index: Int, offset: Int) throws {
    // The leader of term t creates entry t.
    let chain = (2...30).map { "a asks \($0) \($0 - 1) \($0 - 1); a leads \($0); " }.joined()
    let found = try violated(chain + "a announces 30 30; b applies \(index) \(index - offset)")
    #expect(found == (offset > 0 ? [.stateMachineSafety] : []))
  }

  @Test(
    "Listed logs need no other lines",
    arguments: [
      ("a is follower 3 [1,1,3] 0; b is follower 3 [1,2,3] 0", "LogMatching"),
      ("a is follower 3 [1,2,2] 2; b is follower 3 [1,3,3,3] 3", "StateMachineSafety"),
      ("a is follower 2 [1,2] 2; b is leader 4 [1,3,3,4] 0", "LeaderCompleteness"),
      ("a is leader 3 [1,2] 0; a is leader 3 [1,3] 0", "LeaderAppendOnly"),
      ("a is follower 3 [2,1] 0", "LogWellFormed"),
      ("a is follower 2 [1,2] 1; b is leader 4 [1,3,3,4] 4", nil),
    ] as [(String, String?)])
  func listedLogs(steps: String, property: String?) throws {
    #expect(try violated(steps).map(\.name) == [property].compactMap(\.self))
  }

  @Test(
    "A predecessor is compared after its entry has left the window", .long, arguments: [1, 2] as [UInt64])
  func beyondWindow(previous: UInt64) {
    var trace = TraceBuilder()
    trace.append("a", (1...400_000).map { trace.entry($0, term: 2) })
    trace.append("b", [trace.entry(4, term: previous), trace.entry(5, term: 2)])
    #expect(trace.check().violated == (previous == 1 ? [.logMatching] : []))
  }
}
