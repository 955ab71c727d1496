import RaftTraceChecker
import Testing
import TraceFormat

@Suite("A behavior's cause is a step on which the damage depends")
struct BehaviorTracerTests {
  private func wrongStep(in text: String) throws -> BehaviorStory.WrongStep {
    try #require(BehaviorSketch(text).check().diagnosis.behaviorStory?.wrongStep)
  }

  @Test("A vote that is lost and given again to the same candidate is no cause")
  func renewedVote() throws {
    let harmless = "Timeout a C1 >a\nVote b F1 >a\nForget b >\nVote b >a\nLead a L1\n"
    let step = try wrongStep(in: harmless + "Timeout c C1 >c\nBug b >c\nLead c L1")
    #expect(step.kind == "voteIsKept")
    #expect(step.state == 8)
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
    #expect(try wrongStep(in: text).state == 11)
  }

  @Test("Without votes, the election that no quorum could vote for is the cause, and not the later commit")
  func unreadVotes() throws {
    let start = "Timeout a C1\nVote b F1\nLead a L1\nWrite a =1\nCopy b =1\n"
    let step = try wrongStep(in: start + "Timeout c C2\nVote b F2\nLead c L2\nCommit a !1")
    #expect(step.kind == "voteLogUpToDate")
    #expect(step.state == 9)
  }

  @Test("A second leader that a quorum may have voted for only shows the damage")
  func symptom() throws {
    let step = try wrongStep(in: "Timeout a C1\nTimeout c C1\nVote b F1\nLead a L1\nLead c L1")
    #expect(step.isSymptom && !step.isCertain)
  }
}
