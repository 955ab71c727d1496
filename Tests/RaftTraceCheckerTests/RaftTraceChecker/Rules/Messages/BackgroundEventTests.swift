import RaftTraceChecker
import RaftTraceTestSupport
import Testing

/// In the fixture the candidate n1 receives a reply of term 2 on line 8 and steps down on line 10.
@Suite("Events that change no Raft state may come between a message and its effect")
struct BackgroundEventTests {
  private static let events = [
    #""event":"persisted","lastLogIndex":0"#, #""event":"persisted","termAndVote":true"#,
    #""event":"observed""#, #""event":"snapshotTaken","index":0"#,
    #""event":"troubleReported","trouble":"slowDisk""#,
  ]
  private static let states = [
    "", #","after":{"currentTerm":1,"role":"candidate"}"#, #","before":{"currentTerm":1,"role":"candidate"}"#,
  ]
  private static let lines = events.flatMap { event in states.map { #"{"server":"n1",\#(event)\#($0)}"# } }

  private let trace: VerdictFixture

  init() throws { trace = try VerdictFixture("write-before-step-down") }

  @Test("The server steps down after them", arguments: lines)
  func stepDown(_ line: String) throws {
    let delayed = trace.replacing(9, with: line, line)
    #expect(try delayed.check().verdict == .conforms)
    let before = #"{"event":"roleChanged","server":"n1","role":"follower","before":{"currentTerm":1}}"#
    #expect(try delayed.replacing(10, with: before).check().verdict == .conforms)
  }

  @Test("The server must still adopt the term before it acts", arguments: lines)
  func ignoredTerm(_ line: String) throws {
    let leads = #"{"event":"roleChanged","server":"n1","role":"leader","after":{"currentTerm":1}}"#
    let report = try trace.replacing(9, with: line).replacing(10, with: leads).check()
    #expect(report.deviations.map(\.rule.name) == ["higherTermIsAdopted"])
    #expect(report.failedRequirements == [.leaderHasVotes])
  }

  @Test("A term that the server only should have adopted does not fall, but one that it has shown does")
  func shownAndImpliedTerms() throws {
    func shows(_ term: Int) -> String {
      #"{"event":"observed","server":"n1","after":{"currentTerm":\#(term)}}"#
    }
    func hasFallen(from term: Int) throws -> Bool {
      let yields = #"{"event":"roleChanged","server":"n1","role":"follower","after":{"currentTerm":1}}"#
      let report = try trace.replacing(9, with: shows(term)).replacing(10, with: yields).check()
      return report.violations.contains { $0.property == .termMonotonic }
    }
    #expect(try !hasFallen(from: 1))
    #expect(try hasFallen(from: 2))
  }

  @Test("The server may crash before it adopts the term", arguments: lines)
  func crash(_ line: String) throws {
    let start = #"{"event":"start","server":"n1","after":{"currentTerm":1,"votedFor":"n1"}}"#
    let atOnce = trace.replacing(#""isComplete""#, with: #""durability":"atOnce","isComplete""#)
    #expect(try atOnce.replacing(9, with: line).replacing(10, with: start).check().verdict == .conforms)
  }

  @Test("A candidate yields to the leader of its term after them", arguments: lines)
  func yielding(_ line: String) throws {
    let heartbeat =
      #"{"event":"messageReceived","server":"n1","message":{"type":"AppendEntriesRequest","from":"n3","term":1},"before":{"currentTerm":1}}"#
    func report(role: String) throws -> CheckReport {
      let last =
        #"{"event":"leaderObserved","server":"n1","leader":"n3","after":{"currentTerm":1,"role":"\#(role)"}}"#
      return try trace.replacing(8, with: heartbeat).replacing(9, with: line).replacing(10, with: last)
        .check()
    }
    #expect(try report(role: "follower").verdict == .conforms)
    #expect(try report(role: "candidate").failedRequirements == [.candidateYieldsToLeader])
  }
}
