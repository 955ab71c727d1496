import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("The six rules find one wrong step in every recording of a run")
struct RecordedFormTests {
  /// All servers have the committed entry 1.
  private static let begun = "a C1; b F1 >a; a L1; a =1; b =1; c F1 =1; a !1;"
  private static let committed = begun + "a =11; b =11; a !2;"
  private static let forked = begun + "a =11; c C2; b F2 >c; c L2; c =12; a F2;"

  private static let damaged: [(Rule, String)] = [
    (.voteIsKept, "a C1; c C1; b F1 >a; a L1; *b >c; c L1"),
    (.restartKeepsVote, "a C1; c C1; b F1 >a; a L1; *b R >; b >c; c L1"),
    (.voteLogUpToDate, committed + "c C2; *b F2 >c; c L2; c =12; a F2; a =12"),
    (.leaderHasVotes, committed + "c C2; b F2; *c L2"),
    (.acceptNeedsPrevious, forked + "c =122; *a =112"),
    (.truncateOnlyOnConflict, committed + "*b =1; c C2; b F2 >c; c L2"),
    (.restartKeepsLog, committed + "*b R =1; c C2; b F2 >c; c L2"),
    (.commitNeedsCause, forked + "b =12; c !2; *a !2"),
    (.commitNeedsCause, begun + "a =11; c C2; b F2 >c; c L2; c =12; b =12; c !2; *a F2 !2"),
    (.commitNeedsQuorum, begun + "a =11; *a !2; c C2; b F2 >c; c L2"),
    (.commitNeedsCurrentTerm, forked + "a C3; b F3 >a; a L3; b =11; *a !2; c F3; c C4; b F4 >c; c L4"),
    // An earlier wrong vote, for a candidate that loses, is not the cause.
    (
      .commitNeedsQuorum,
      committed + "c C2; b F2 >c; a F2; a C3; b F3 >a; a L3; a =113; *a !3; b C4; c F4 >b; b L4"
    ),
  ]

  @Test(arguments: TestScale.sample(damaged), SketchedRun.Form.allCases)
  func `Damage is traced to its wrong step`(fault: (rule: Rule, sketch: String), form: SketchedRun.Form)
    throws
  {
    let run = SketchedRun(fault.sketch, as: form)
    let result = try run.check()
    let cause = try #require(result.diagnosis.story?.traced)
    #expect(result.verdict == .violates)
    #expect(cause.values.rule == fault.rule)
    #expect(run.wrongLines.contains(result.symbols.describe(cause.step.position)))
  }

  private static let harmless: [(Rule, String)] = [
    (.voteLogUpToDate, begun + "a =11; b =11; c C2; *b F2 >c"),
    (.leaderHasVotes, begun + "a F1; a C2; b F2; b >a; c C2; *c L2"),
    (.commitNeedsQuorum, begun + "a =11; *a !2; b C2; c C2"),
    (.restartKeepsLog, committed + "*b R =1; c C2"),
  ]

  @Test(arguments: TestScale.sample(harmless), SketchedRun.Form.allCases)
  func `Declarations turn a suspicion into a proof`(
    fault: (rule: Rule, sketch: String), form: SketchedRun.Form
  ) throws {
    let run = SketchedRun(fault.sketch, as: form)
    let suspicion = try #require(run.check().report.suspicion)
    #expect(suspicion.values.rule == fault.rule)
    let deciding = suspicion.needs
    #expect(Needs.declarable.isSuperset(of: deciding))
    let proven = try run.check(
      isComplete: !deciding.isDisjoint(with: .completeness), isOrdered: deciding.contains(.order),
      voters: deciding.contains(.voters) ? "a,b,c" : nil)
    let step = try #require(proven.report.leadingRefutation)
    #expect(step.rule == fault.rule)
    #expect(run.wrongLines.contains(proven.symbols.describe(step.position)))
  }

  @Test(arguments: TestScale.sample(SketchedRun.Form.allCases))
  func `Quorums hold only where they could have failed`(form: SketchedRun.Form) throws {
    let run = SketchedRun(Self.forked + "a =12; c !2; a !2; b R; b =12 !2", as: form)
    func quorums(_ result: CheckResult) -> Set<PropertyStatus> {
      #expect(result.verdict == .conforms && result.report.doubts.isEmpty)
      return Set(
        result.report.properties.filter { [.commitQuorum, .leaderHasQuorum].contains($0.kind) }.map(\.status))
    }
    #expect(try quorums(run.check()) == [.notObservable])
    #expect(try quorums(run.check(isComplete: true, voters: "3")) == [.held])
    #expect(try quorums(run.check(isComplete: true, voters: "7")) == [.notObservable])
  }

  @Test(arguments: TestScale.sample(SketchedRun.Form.allCases, quick: 2))
  func `A vote that may be left over is not a missing one`(form: SketchedRun.Form) throws {
    let run = SketchedRun("a C1; b F1 >a; a C2; b F2 >a; a L2; b >; c F2; a =2; b =2; a !1", as: form)
    #expect(try run.check().report.suspicion == nil)
    let report = try run.check(isComplete: true, isOrdered: true, voters: "3").report
    #expect(!report.violations.contains { $0.property == .leaderHasQuorum })
  }

  @Test(.long, arguments: TestScale.sample(["a +; *a !300; b +", "a +; b +; *b !300; a !300"]))
  func `A long term keeps few states, and the commit that came too early`(early: String) throws {
    let rounds = (2...600).map { $0 == 300 ? early : "a +; b +; a !\($0); b !\($0)" }
    let run = SketchedRun(Self.begun + rounds.joined(separator: ";"), as: .changes)
    let result = try run.check(isComplete: true, isOrdered: true, voters: "3")
    let lines = result.report.conformance?.refutations.map { result.symbols.describe($0.position) }
    #expect(lines == Array(run.wrongLines))
    let record = try #require(result.report.records.values.first)
    #expect(record.histories.allSatisfy { $0.states.count < 200 })
  }
}
