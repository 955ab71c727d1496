import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite("LeaderCompleteness for an older entry that is committed in the leader's own term, Raft §5.4.3")
struct OlderEntryCommitTests {
  private let trace: VerdictFixture

  init() throws { trace = try VerdictFixture("commit-seen-after-step-down") }

  @Test("The leader of the term must have been elected with the entry")
  func lacking() throws {
    #expect(try trace.check().witnessLines(of: .leaderCompleteness) == [6, 4, 4])
    let complete = trace.replacing(
      #""lastLogIndex":5,"lastLogTerm":3"#, with: #""lastLogIndex":6,"lastLogTerm":4"#, in: 4)
    #expect(try complete.check().verdict == .conforms)
  }

  @Test("A longer log with an older last term lacks the entry too")
  func longerLog() throws {
    let longer = trace.replacing(#""lastLogIndex":5"#, with: #""lastLogIndex":9"#, in: 4)
    #expect(try longer.check().violated == [.leaderCompleteness])
  }

  @Test("The end of the log shows whether the entry is older", arguments: [4, 5])
  func termFromLogEnd(lastTerm: Int) throws {
    let line =
      #"{"event":"observed","server":"a","after":{"currentTerm":5,"lastLogIndex":7,"lastLogTerm":\#(lastTerm),"commitIndex":6}}"#
    expectViolations(lastTerm == 4 ? [.leaderCompleteness] : [], try trace.replacing(6, with: line).check())
  }

  @Test("A leader of a still later term may have committed the entry (Figure 8)")
  func laterLeader() throws {
    let later = trace.replacing(#""currentTerm":5"#, with: #""currentTerm":6"#, in: 6)
    #expect(try later.check().verdict == .conforms)
  }
}
