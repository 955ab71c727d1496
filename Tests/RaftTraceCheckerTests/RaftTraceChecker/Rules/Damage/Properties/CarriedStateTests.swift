import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A native trace is read as written")
struct CarriedStateTests {
  private static let replicated = "a leads 1; a appends 1 1 x; b appends 1 1 x; "
  private static let committed = replicated + "a commits 1; "

  @Test(
    "Earlier lines complete a proof, unless lines may be missing",
    arguments: TestScale.sample(
      [
        (committed + "c leads 2; c appends 1 2 y; c commits 1", "StateMachineSafety", [2, 4, 6, 7]),
        (replicated + "a applies 1; c leads 2", "LeaderCompleteness", [1, 4, 5]),
        (replicated + "b commits 1; c leads 2", "LeaderCompleteness", [4, 5]),
        (committed + "c leads 2; b leads 3", "LeaderCompleteness", [1, 4, 5]),
        ("a leads 1; a stores 1 x; b stores 1 x; a stores 1 y", "LeaderAppendOnly", [1, 2, 4]),
        (
          "a leads 2; a stores 1 x; b stores 1 y; a commits 1; b leads 3", "LeaderCompleteness",
          [1, 2, 4, 3, 5]
        ),
        (committed + "c leads 2", "LeaderCompleteness", [1, 4, 5]),
        (committed + "b truncates 1; b leads 2", "LeaderCompleteness", [1, 4, 5, 6]),
        (committed + "c starts; c leads 2", "LeaderCompleteness", [1, 4, 6]),
        (committed + "b commits 1; b appends 1 2", "CommittedNeverOverwritten", [3, 5, 6]),
        (replicated + "b leads 2; b commits 1", "CommitCurrentTerm", [3, 4, 5]),
        (replicated + "b starts; b leads 2; b commits 1", "CommitCurrentTerm", [3, 5, 6]),
        (replicated + "b leads 2; b appends 1 2", "LeaderAppendOnly", [4, 3, 5]),
        (replicated + "a truncates 1", "LeaderAppendOnly", [1, 4]),
        (replicated + "c leads 2; c appends 1 2; c appends 2 2; b appends 2 2", "LogMatching", [5, 6, 3, 7]),
        ("a campaigns 2; b campaigns 2; a leads; b leads", "ElectionSafety", [1, 2, 3, 4]),
      ] as [(String, String, [UInt32])], quick: 3))
  func proof(steps: String, property: String, lines: [UInt32]) throws {
    let kind = try #require(PropertyKind(name: property))
    let written = try TypedRun(steps).check()
    #expect(written.witnessLines(of: kind) == lines)
    #expect(written.restsOnWriting)
    let declared = try TypedRun(steps).check(isComplete: true)
    #expect(declared.violated.contains(kind) && !declared.restsOnWriting)
    #expect(try !TypedRun(steps).check(isComplete: false).violated.contains(kind))
  }

  @Test(
    "Common ways to record a correct run prove nothing",
    arguments: [
      // A leader steps down without a line, and then truncates or learns of a commit.
      replicated + "c leads 2; c appends 1 2; a truncates 1; a appends 1 2",
      replicated
        + "b leads 2; a leads 3; a appends 2 3; c appends 1 1; c appends 2 3; a commits 2; b commits 1",
      // Each committed entry has a line.
      replicated + "b leads 2; b appends 2 2; a appends 2 2; b commits 1; b commits 2",
      // A batch is repeated.
      replicated + "a appends 2 1; b appends 2 1; a commits 2; b appends 1 1 x; b leads 2",
      // A crash brings back an entry that was replaced in memory.
      replicated
        + "c leads 2; c appends 1 2; b appends 1 2; b starts; a leads 3; a appends 2 3; b appends 2 3",
      committed + "gap; c leads 2",
      "a leads 1; b follows 1; a stores 1 x; b stores 1 x; b leads 2; b stores 2 z; a stores 2 z; b commits 2; a commits 2",
      replicated
        + "a appends 2 1; b appends 2 1; a appends 3 1; b appends 3 1; a commits 3; b installs 1 1; b appends 2 1; b leads 2",
      committed + "c restores 1; c leads 2",
      "a campaigns 1; b campaigns 1; b leads; a leads; a appends 1 2; b appends 1 2",
      replicated + "a truncates 1; a follows",
    ])
  func correct(steps: String) throws { #expect(try TypedRun(steps).check().verdict == .conforms) }

  @Test(
    "A trace that shows an omission is not read as written, and says so",
    arguments: ["c appends 2 2", "c commits 1", "c is leader 2 [1] 0"])
  func omission(sign: String) throws {
    let report = try TypedRun(Self.committed + "c leads 2; " + sign).check()
    expectViolations([], report)
    #expect(report.unusedEvidence.first?.reason == .omittedEntries)
    #expect(report.unusedEvidence.first?.position.line == 6)
  }

  @Test("Without a follower's append, a contradiction is undecided")
  func leadersOnly() throws {
    let run = TypedRun("a leads 1; a appends 1 1; a commits 1; c leads 2")
    #expect(try run.check().verdict == .inconclusive)
    #expect(try run.check(isComplete: true).violated == [.leaderCompleteness])
    #expect(try run.check(isComplete: false).verdict == .conforms)
  }

  @Test("An omission at another server excuses nothing, unless it is a habit")
  func unrelatedOmission() throws {
    #expect(
      try TypedRun(Self.committed + "c leads 2; b appends 5 2").check().violated == [.leaderCompleteness])
    #expect(
      try TypedRun(Self.committed + "c leads 2; b appends 5 2; a commits 5").check().verdict == .inconclusive)
  }

  @Test("A leader's truncation is undecided if a step down without a line would explain it")
  func truncationBesideLaterLeader() throws {
    #expect(try TypedRun(Self.replicated + "c leads 2; a truncates 1").check().verdict == .inconclusive)
  }

  @Test("A later gap does not undo a proof")
  func laterGap() throws {
    #expect(
      try TypedRun(Self.committed + "c leads 2; gap; c appends 5 2").check().violated == [.leaderCompleteness]
    )
  }
}
