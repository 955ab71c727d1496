import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceWording

@Suite("The cause of damage")
struct TracedCauseTests {
  private func expectCause(_ path: String, line: UInt32, _ words: String) throws {
    let story = try #require(Headline(try CheckedRun(at: path).result).story)
    let cause = try #require(story.cause)
    #expect(story.steps.filter(\.isWrong).map(\.line?.line) == [line])
    #expect("\(cause.label) \(cause.text)".hasPrefix(words), "\(cause)")
  }

  @Test(
    "Each bug of the tutorial has its cause",
    arguments: [
      ("leader-append-only", 32, "Cause: Node0 had stepped down, and still sent as leader"),
      ("log-matching", 41, "Cause: Node0 had stepped down, and still sent as leader"),
      ("committed-never-overwritten", 36, "Cause: Node0 had stepped down, and still sent as leader"),
      ("state-machine-safety", 36, "Cause: Node0 had stepped down, and still sent as leader"),
      ("leader-completeness", 30, "Cause: Node1 accepted a request of term 1 after it had voted in term 2"),
      ("log-well-formed", 36, "Probable cause: Node0 appended an entry of term 1 after it had stepped down"),
      ("commit-monotonic", 43, "Probable cause: Node0 replicated entries 1 and 2 at the same time"),
    ] as [(String, UInt32, String)])
  func tutorial(name: String, line: UInt32, words: String) throws {
    try expectCause("samples/tutorial-replication/\(name).ndjson", line: line, words)
  }

  @Test(
    "The guilty step is blamed, and a guess says so",
    arguments: [
      ("deposed", 11, "Cause: a had stepped down"),
      ("deposed-gap", 21, "Probable cause: a had stepped down"),
      (
        "few-votes", 21,
        "Probable cause: c led term 1 without a quorum. The trace shows at most the vote of e"
      ),
      ("ack-after-commit", 11, "Probable cause: a committed entry 1 without a quorum"),
      ("mispaired", 11, "Probable cause: a committed entry 1 without a quorum"),
      ("late-reply", 18, "Probable cause: b accepted a request of term 1"),
      ("stale-vote", 20, "Probable cause: b voted for c, which lacked entry 1"),
      ("own-term", 23, "Probable cause: c voted for a"),
      ("ack-unstored", 16, "Probable cause: b did not store entry 1"),
      (
        "innocent-voter", 27, "Probable cause: c truncated its log from index 1 while it was leader in term 2"
      ),
      ("bare-restart", 21, "Probable cause: b voted for c"),
      ("bare-restart-incomplete", 18, "Probable cause: b lost entry 1 when it restarted"),
      ("restart-kept-log", 22, "Probable cause: b voted for c"),
      ("restart-repaired", 26, "Probable cause: b voted for c"),
      ("restart-kept-vote", 15, "Cause: b voted for both a and c in term 1"),
      ("gap", 15, "Probable cause: b voted for both a and c in term 1"),
      ("disjoint", 10, "Probable cause: c moved to a configuration whose quorums need not overlap"),
    ] as [(String, UInt32, String)])
  func rows(name: String, line: UInt32, words: String) throws {
    try expectCause("Tests/Fixtures/Verdict/TracedDamage/\(name).ndjson", line: line, words)
  }

  @Test("A model's leader that takes a term without stepping down is not said to have campaigned")
  func leaderStays() throws {
    let account = try #require(
      Headline(try CheckedRun(at: "Tests/Fixtures/Verdict/TracedDamage/leader-stays.out").result).behavior)
    #expect(account.wrongState == 10)
    #expect(account.headline == "s1 did not step down when it saw a higher term")
    #expect(!account.lines.joined().contains(/started an election|both elected/), "\(account.lines)")
  }

  @Test("The chapter of a long term stays short, and includes its last commit")
  func bounded() throws {
    let commits = (1...500).map { #"{"event":"committed","server":"n1","index":\#($0)}"# }
    let run = try CheckedRun.native([CheckedRun.role("n1", "leader", 1)] + commits)
    let facts = try #require(run.result.report.chapters.values.first).all.flatMap(\.facts)
    #expect(facts.count == 2)
    #expect(facts.last?.kind == .commits(LogIndex(1)...LogIndex(500), holders: []))
  }
}
