import RaftTraceChecker
import Testing
import TraceFormat

@Suite("A behavior's cause is a step on which the damage depends")
struct BehaviorDamageTests {
  @Test("A vote that is lost and given again to the same candidate is no cause")
  func renewedVote() throws {
    let harmless = "Timeout a C1 >a\nVote b F1 >a\nForget b >\nVote b >a\nLead a L1\n"
    let result = try BehaviorSketch(harmless + "Timeout c C1 >c\nBug b >c\nLead c L1").check()
    #expect(result.behaviorFault?.finding.name == "voteIsKept")
    #expect(result.wrongState == 8)
  }

  @Test("A stale vote that the winner has not counted is no cause")
  func spareVote() throws {
    let text = """
      Timeout a C1 >a +a
      Vote b F1 >a
      Count a +ab
      Lead a L1
      Write a =1
      Copy b =1
      Commit a !1
      Timeout c C2 >c +c
      Spare a F2 >c
      Bug b F2 >c
      Count c +bc
      Lead c L2
      """
    #expect(try BehaviorSketch(text).check().wrongState == 11)
  }

  @Test("Without votes, the election that no quorum could vote for is the cause, and not the later commit")
  func unreadVotes() throws {
    let start = "Timeout a C1\nVote b F1\nLead a L1\nWrite a =1\nCopy b =1\n"
    let result = try BehaviorSketch(start + "Timeout c C2\nVote b F2\nLead c L2\nCommit a !1").check()
    #expect(result.behaviorFault?.finding.name == "voteLogUpToDate")
    #expect(result.wrongState == 9)
  }

  @Test("A follower that has another command than its leader is probably the cause")
  func otherCommand() throws {
    let text = "Elect a L1 b F1\nWrite a =1 $x\nBug b =1 $y\nCommit a !1\nLearn b !1"
    let result = try BehaviorSketch(text).check()
    let fault = try #require(result.behaviorFault)
    #expect(result.wrongState == 4)
    #expect(fault.rule == .logAfterAccept && !fault.isCertain)
  }

  @Test("A second vote leads back to the restart that has lost the first")
  func voteAfterRestart() throws {
    let text = "Timeout a C1 >a\nVote b F1 >a\nTimeout c C1 >c\nRestart b >\nVote b >c"
    #expect(try BehaviorSketch(text).check().wrongState == 5)
  }

  @Test("A second leader that a quorum may have voted for only shows the damage")
  func symptom() throws {
    let result = try BehaviorSketch("Timeout a C1\nTimeout c C1\nVote b F1\nLead a L1\nLead c L1").check()
    let fault = try #require(result.behaviorFault)
    #expect(fault.finding.mayFollowFault && !fault.isCertain)
  }
}
