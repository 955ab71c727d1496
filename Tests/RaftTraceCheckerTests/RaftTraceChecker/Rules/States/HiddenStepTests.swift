import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("Neither other lines nor further steps hide a wrong step")
struct HiddenStepTests {
  private static let seeds = TestScale.seeds(full: 8)

  private func run(_ fault: StretchedRun.Fault?, seed: UInt64, rounds: Int, otherLines: Int?) -> StretchedRun
  {
    var run = StretchedRun(seed: seed, otherLinesOnceIn: otherLines)
    let elections = seed.isMultiple(of: 3) ? 30 : nil
    run.stretch(rounds: rounds + Int(seed % 7), electionsOnceIn: elections)
    if let fault { run.commit(fault) }
    run.stretch(rounds: rounds, electionsOnceIn: elections)
    return run
  }

  @Test(.long, arguments: StretchedRun.Fault.allCases, seeds)
  func `True lines of other kinds hide nothing`(fault: StretchedRun.Fault, seed: UInt64) throws {
    #expect(try run(fault, seed: seed, rounds: 2, otherLines: nil).check().verdict == .violates)
    for rarity in [1, 3, 20] {
      let result = try run(fault, seed: seed, rounds: 2, otherLines: rarity).check()
      #expect(result.verdict == .violates, "another line at one step in \(rarity)")
    }
  }

  @Test(.long, arguments: StretchedRun.Fault.allCases, seeds)
  func `Harmless steps hide nothing`(fault: StretchedRun.Fault, seed: UInt64) throws {
    let rarity = seed.isMultiple(of: 2) ? 10 : nil
    #expect(try run(fault, seed: seed, rounds: 130, otherLines: rarity).check().verdict == .violates)
  }

  @Test(.long, arguments: [nil, 1, 10], seeds)
  func `A correct run still conforms`(rarity: Int?, seed: UInt64) throws {
    let report = try run(nil, seed: seed, rounds: 130, otherLines: rarity).check().report
    #expect(report.verdict == .conforms, "\(report.alarms)")
    #expect(report.doubts.isEmpty)
  }

  @Test(.long, arguments: [true, false], [nil, 10])
  func `A restart loses a copy long after its commit`(isReliedOn: Bool, rarity: Int?) throws {
    var run = StretchedRun(seed: 1, otherLinesOnceIn: rarity)
    run.stretch(rounds: 10)
    run.loseOldCopy(isReliedOn: isReliedOn, afterRounds: 300)
    #expect(try run.check().verdict == (isReliedOn ? .violates : .conforms))
  }

  @Test func `An old entry is removed, although its leader has many later terms`() throws {
    let terms = (2...40).map { "a C\($0); b F\($0) >; b >a; a L\($0); a +; b +;" }.joined()
    let sketch = "a C1; b F1 >a; a L1; a =11; b =11; c F1 =11;" + terms + "c F40; *c =1"
    let run = SketchedRun(sketch, as: .printedStates)
    let result = try run.check(isComplete: true, isOrdered: true, voters: "3")
    let lines = result.report.conformance?.refutations.map { result.symbols.describe($0.position) }
    #expect(lines == Array(run.wrongLines))
  }

  private static func state(
    _ server: String, _ role: String, vote: String = "a", log: String = "", commit: Int = 0
  ) -> String {
    #"{"event":"observed","server":"\#(server)","after":{"currentTerm":1,"role":"\#(role)","#
      + #""votedFor":"\#(vote)","commitIndex":\#(commit),"snapshotIndex":0,"log":[\#(log)]}}"#
  }

  private static let election =
    ["a", "b", "c"].map {
      #"{"event":"start","server":"\#($0)","after":{"currentTerm":0,"votedFor":null,"log":[]}}"#
    } + [state("a", "candidate"), state("b", "follower"), state("c", "follower"), state("a", "leader")]

  @Test(
    arguments: [
      ([], [#"{"event":"configurationInUse","server":"b","configuration":{"voters":["a","b","c"]}}"#]),
      (
        [],
        [2, 3].map {
          #"{"event":"roleChanged","server":"c","role":"candidate","after":{"currentTerm":\#($0)}}"#
        }
      ),
      (
        [1, 2].map { #"{"event":"entriesAppended","server":"a","entries":[{"index":\#($0),"term":1}]}"# }, []
      ),
    ] as [([String], [String])])
  func `A configuration, a batch or last lines hide no commit without a quorum`(
    before: [String], after: [String]
  ) throws {
    let commit = [
      Self.state("a", "leader", log: "1,1"), Self.state("a", "leader", log: "1,1", commit: 2),
      Self.state("b", "follower"), Self.state("c", "follower"),
    ]
    #expect(try StretchedRun.check(Self.election + before + commit + after).verdict == .violates)
  }

  /// Two copies are a quorum only if the line shows that one of the four voters was added after the commit.
  @Test(arguments: [(0, "violates"), (1, "inconclusive"), (2, "conforms")])
  func `A configuration of four voters leaves their quorums checked`(copies: Int, verdict: String) throws {
    let start = #"{"event":"start","server":"d","after":{"currentTerm":0,"votedFor":null,"log":[]}}"#
    let followers = ["b", "c", "d"].enumerated().map {
      Self.state($1, "follower", log: $0 < copies ? "1" : "")
    }
    let steps =
      [start] + Self.election + [Self.state("a", "leader", log: "1")] + followers
      + [Self.state("a", "leader", log: "1", commit: 1)] + followers
    let line = #"{"event":"configurationInUse","server":"b","configuration":{"voters":["a","b","c","d"]}}"#
    let report = try StretchedRun.check(steps + [line]).report
    #expect(report.verdict.rawValue == verdict)
    #expect((report.suspicion != nil) == (report.verdict == .inconclusive))
  }

  @Test(arguments: [true, false])
  func `A write shows a copy before its server's state does`(printsState: Bool) throws {
    let commit = [
      Self.state("a", "leader", log: "1"), #"{"event":"persisted","server":"b","lastLogIndex":1}"#,
      Self.state("a", "leader", log: "1", commit: 1), Self.state("c", "follower"),
    ]
    let copy = printsState ? [Self.state("b", "follower", log: "1")] : []
    let verdict = try StretchedRun.check(Self.election + commit + copy).verdict
    // Without the state, no line shows which entry was written.
    #expect(verdict == (printsState ? .conforms : .inconclusive))
  }

  @Test func `States that are only polled are no record of every step`() throws {
    func poll(_ server: String, _ role: String, vote: String) -> String {
      #"{"event":"observed","server":"\#(server)","after":{"currentTerm":1,"role":"\#(role)","votedFor":\#(vote)}}"#
    }
    func change(to role: String) -> String {
      #"{"event":"roleChanged","server":"a","role":"\#(role)","after":{"currentTerm":1}}"#
    }
    let starts = ["a", "b", "c"].map { #"{"event":"start","server":"\#($0)","after":{"currentTerm":0}}"# }
    let polls = [
      poll("a", "leader", vote: #""a""#), poll("b", "follower", vote: #""a""#),
      poll("c", "follower", vote: "null"), poll("a", "leader", vote: #""a""#),
    ]
    let lines = starts + [change(to: "candidate"), change(to: "leader")] + polls
    #expect(try StretchedRun.check(lines).verdict != .violates)
    #expect(try StretchedRun.check(starts + polls).verdict == .violates)
  }

  @Test(.long) func `Any number of restarts that lose nothing conforms`() throws {
    var run = StretchedRun(seed: 1)
    run.stretch(rounds: 18_000)
    #expect(try run.check().verdict == .conforms)
  }

  @Test(.long) func `A step for which there is no room is cited`() throws {
    var run = StretchedRun(seed: 1)
    // Without these restarts, the program would seem never to store its last entry.
    run.stretch(rounds: 10)
    for _ in 0..<100 { run.loseSpareCopy() }
    #expect(try run.check().verdict == .conforms)
    for _ in 0..<4_200 { run.loseSpareCopy() }
    let report = try run.check().report
    #expect(report.verdict == .inconclusive)
    #expect(report.status(.voteDurable) == .notObservable)
    #expect(report.unjudgedLine?.subject == .step)
  }
}
