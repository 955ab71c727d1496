import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("The first wrong step of a behavior")
struct BehaviorFaultTests {
  private static let written = "Elect a L1 b F1\nWrite a =1\n"
  private static let committed = written + "Copy b =1\nCommit a !1\n"
  private static let voted = "Timeout a C1 >a\nVote b F1 >a\nLead a L1\n"

  /// Checks a sketch whose wrong step has the action Bug.
  @discardableResult
  private func expectBug(
    _ kind: String, in text: String, _ form: BehaviorSketch.Form = .tlc, invariant: String = "Inv"
  ) throws -> CheckResult {
    let result = try BehaviorSketch(text).check(form, invariant: invariant)
    let fault = try #require(result.behaviorFault)
    let wrong = try #require(result.wrongState)
    let story = result.toldStates
    let states = result.behavior.states
    #expect(result.verdict == .violates)
    #expect(states.first { $0.number == wrong }?.action?.name == "Bug")
    #expect(fault.finding.name == kind)
    #expect(fault.explainsFailure)
    #expect(story.keyStates.contains(wrong) && story.keyStates.last == states.last?.number)
    #expect(Set(story.keyStates).isSubset(of: story.dependencies))
    return result
  }

  @Test("TLC, ITF and FizzBee each name a vote for a stale log", arguments: BehaviorSketch.Form.allCases)
  func staleLog(_ form: BehaviorSketch.Form) throws {
    let text = "Write a =1\nCopy b =1\nCommit a !1\nTimeout c C1 >c\nTimeout c C2\nBug b F2 >c\nLead c L2"
    let result = try expectBug("voteLogUpToDate", in: Self.voted + text, form)
    #expect(result.behaviorFault?.damage?.property == .leaderCompleteness)
  }

  private static let faults: [(String, String)] = [
    ("voteLogUpToDate", committed + "Bug c L2 b F2"),
    ("commitNeedsQuorum", written + "Bug a !1\nElect c L2 b F2"),
    ("commitNeedsQuorum", written + "Elect b L2 c F2\nCopy c =1\nBug a !1"),
    ("commitNeedsCurrentTerm", written + "Elect b L2 c F2\nCopy c =1\nElect a L3 c F3\nBug a !1"),
    ("commitNeedsCause", written + "Elect b L2 c F2\nYield a F2\nBug a !1\nElect c L3 b F3"),
    ("truncateOnlyOnConflict", committed + "Bug b =\nElect c L2 b F2"),
    ("acceptNeedsPrevious", written + "Elect b L2 c F2\nWrite b =2\nWrite b =22\nYield a F2\nBug a =12"),
    ("leaderHasVotes", "Bug c L1\nElect a L1 b F1"),
    ("leaderHasVotes", "Timeout c C1 >c\nBug c L1\n" + voted),
    ("voteIsKept", voted + "Timeout c C1 >c\nBug b >c\nLead c L1"),
    ("voteIsKept", voted + "Bug b >\nTimeout c C1 >c\nVote b >c\nLead c L1"),
    (
      "voteIsKept",
      "Timeout a C1 >a\nVote b F1 >a\nForget b >\nVote b >a\nLead a L1\nBug b >\nTimeout c C1 >c\nVote b >c\nLead c L1"
    ),
    ("voteIsKept", voted + "Timeout c C1 >c\nBug b >c\nLead c L1\nRestart a F1 >"),
    ("changeIsOneStep", "Elect a L1 b F1\nBug a @a\nWrite a =1\nCommit a !1\nElect c L2 b F2"),
    ("changeWaitsForCommit", "Elect a L1 b F1\nShrink a @ab\nBug a @a\nElect a L2\nElect c L2 b F2"),
  ]

  @Test("The states alone show the cause", arguments: TestScale.sample(faults, quick: 2))
  func cause(kind: String, text: String) throws { try expectBug(kind, in: text) }

  @Test("A forgotten vote is the cause, and not the second vote that follows it")
  func forgottenOwnVote() throws {
    let votes =
      "Timeout b C1 >b\nBug b F1 >\nTimeout a C1 >a\nVote b >a\nForget b >\nTimeout c C1 >c\nVote b >c\n"
    try expectBug("voteIsKept", in: votes + "Lead a L1\nLead c L1")
  }

  @Test("Without messages, a commit may count a copy that has been removed since")
  func removedBeforeCommit() throws {
    let election = "Timeout a C1 >a\nVote b F1 >a\nLead a L1\n"
    let loss = "Write a =1\nCopy b =1\nBug b =\nCommit a !1\n"
    try expectBug("truncateOnlyOnConflict", in: election + loss + "Timeout b C2 >b\nVote c F2 >b\nLead b L2")
  }

  @Test("The story of a vote that is counted in a later term")
  func oldVote() throws {
    let text = """
      Timeout a C1 >a +a
      Vote b F1 >a
      Timeout a C2
      Timeout c C1 >c +c
      Timeout c C2
      Vote b F2 >c
      Bug a +ab
      Count c +bc
      Lead a L2
      Lead c L2
      """
    let result = try expectBug("countedVotesArrived", in: text)
    let fault = try #require(result.behaviorFault)
    #expect(result.behavior.evidence(for: fault.finding) == [2, 3, 4])
    #expect(result.toldStates.keyStates == [2, 3, 4, 8, 10, 11])
  }

  @Test("An earlier odd step is listed apart, and a step of no consequence is no dependency")
  func unrelated() throws {
    let text = "Write a =11\nCopy b =11\nCommit a !2\nLearn b !2\nLearn b !1\nWrite a =111\nBug c L2 b F2"
    let result = try expectBug("voteLogUpToDate", in: Self.committed + text)
    #expect(result.behaviorFault?.others.map(result.behavior.state(of:)) == [10])
    #expect(!result.toldStates.dependencies.contains(11))
  }

  @Test("A small quorum is wrong only if it does harm, or if it need not overlap that of the election")
  func flexibleQuorums() throws {
    let text = "Elect a L1 b F1 c F1\nWrite a =1\nBug a !1"
    let result = try BehaviorSketch(text).check()
    #expect(result.verdict == .conforms && result.behaviorFault == nil)
    #expect(try BehaviorSketch(text).check(.tlc, invariant: "CommittedOnMajority").verdict == .conforms)
    try expectBug("commitNeedsQuorum", in: text.replacing(" c F1", with: ""))
  }

  @Test("A vote that is left over from an earlier term is no vote for a stale log")
  func leftoverVote() throws {
    let text = "Timeout c C1 >c\nVote b F1 >c\nTimeout a C1 >a\nTimeout a C2\nVote c F2 >a\nLead a L2\n"
    let rest = "Write a =2\nYield b F2\nCopy b =2\nTimeout c C3 >c\nYield b F3"
    #expect(try BehaviorSketch(text + rest).check().verdict == .conforms)
  }

  @Test("A follower drops an entry before the leader counts it")
  func lossBeforeCommit() throws {
    let text = Self.written + "Copy b =1\nBug b =\nCommit a !1"
    let result = try expectBug("truncateOnlyOnConflict", in: text, invariant: "CommittedOnMajority")
    #expect(result.toldStates.keyStates == [3, 4, 5, 6])
  }

  @Test("An odd step decides the verdict only if it is the failing one")
  func oddSteps() throws {
    let falls = Self.committed + "Write a =11\nCopy b =11\nCommit a !2\nLearn b !2\nBug b !1"
    #expect(try BehaviorSketch(falls).check().wrongState == 10)
    for (text, state) in [(falls + "\nWrite a =111", 10), (Self.written + "Pull c =1", 4)] {
      let result = try BehaviorSketch(text).check()
      #expect(result.verdict == .conforms)
      #expect(result.report.oddSteps[TraceSymbols.defaultGroup]?.map(result.behavior.state(of:)) == [state])
    }
  }

  @Test("Whole logs show the outcome of Figure 8, and of a wrong predecessor")
  func outcomes() throws {
    let start = Self.written + "Elect b L2 c F2\nWrite b =2\n"
    let old = start + "Elect a L3 c F3\nCopy c =1\nBug a !1\nElect b L4 c F4"
    #expect(
      try expectBug("commitNeedsCurrentTerm", in: old).behaviorFault?.damage?.property == .leaderCompleteness)
    let mixed = start + "Write b =22\nYield a F2\nBug a =12"
    #expect(try expectBug("acceptNeedsPrevious", in: mixed).behaviorFault?.damage?.property == .logMatching)
  }

  @Test(arguments: [[1], [1, 20]])
  func `A state that no step leads to shows its logs`(numbers: [Int]) throws {
    let states = numbers.map { number in
      let isLast = number == numbers.last
      let own = isLast ? "<<[term |-> 3], [term |-> 3]>>" : "<<>>"
      let other = isLast ? "<<[term |-> 2], [term |-> 3]>>" : "<<>>"
      return """
        State \(number): <Next line 1, col 1 to line 2, col 2 of module M>
        /\\ log = (a :> \(own) @@ b :> \(other))
        /\\ state = (a :> Leader @@ b :> Follower)
        /\\ currentTerm = (a :> 3 @@ b :> 3)


        """
    }
    let result = try TextFiles("Error: Invariant Inv is violated.\n" + states.joined(), name: "MC.out")
      .check()
    #expect(result.report.violated == [.logMatching])
  }

  @Test("A quorum is one of the leader's configuration")
  func reconfiguration() throws {
    let text = "Elect a L1 b F1\nShrink a @ab\nCopy b @ab\nShrink a @a\nWrite a =1\nCommit a !1"
    #expect(try BehaviorSketch(text).check(invariant: "CommittedOnMajority").verdict == .conforms)
  }

  @Test("A correct behavior gets the steps that made its leaders, and no diagnosis for operators")
  func correct() throws {
    let result = try BehaviorSketch(Self.committed + "Elect b L2 c F2\nWrite a =11").check()
    #expect(result.verdict == .conforms)
    #expect(result.toldStates.keyStates == [2, 5, 6, 7])
    #expect(result.diagnosis.statistics?.clusters.isEmpty == true)
    var report = result.report
    report.recording.behaviors[TraceSymbols.defaultGroup]?.missingParts = ["log"]
    var ruling = Ruling(report, symbols: result.symbols)
    ruling.considerBehaviors()
    #expect(ruling.report.verdict == .inconclusive)
  }

  @Test("A simulation by TLC")
  func simulation() throws {
    let result = try TraceChecker.check(paths: [
      "\(PackageFile.root)/Tests/Fixtures/Verdict/SpecBehaviors/stale-log.out.gz"
    ])
    #expect(result.wrongState == 49)
    #expect(Set(result.toldStates.keyStates).isSuperset(of: [28, 49, 53]))
  }
}
