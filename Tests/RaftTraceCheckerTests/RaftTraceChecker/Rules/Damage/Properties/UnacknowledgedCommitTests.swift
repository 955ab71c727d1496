import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite("A leader's first commit needs acknowledgements too, Raft §5.3")
struct UnacknowledgedCommitTests {
  /// n1 is elected on line 13, appends on line 14 and commits on line 21; nothing is replicated.
  private let trace: VerdictFixture

  init() throws {
    trace = try VerdictFixture("commit-counts-unwritten-entry").without(15, 16, 17, 18, 19, 20, 22, 23, 24)
      .replacing("onEvidence", with: "atOnce")
  }

  @Test("Both layers report a commit in a trace without any acknowledgement")
  func noAcknowledgement() throws {
    let report = try trace.check()
    #expect(report.witnessLines(of: .commitQuorum) == [13, 21])
    #expect(report.failedRequirements == [.commitNeedsQuorum])
  }

  @Test("Neither the commit index at the start nor the term on the commit is needed")
  func fewerFields() throws {
    let withoutIndex = trace.replacing(#""commitIndex":0,"#, with: "")
    #expect(try withoutIndex.check().violated == [.commitQuorum])
    for commit in [#""term":1"#, #""after":{"currentTerm":1}"#] {
      let line = #"{"event":"committed","server":"n1","index":1,\#(commit)}"#
      #expect(try withoutIndex.replacing(21, with: line).check().violated == [.commitQuorum])
    }
  }

  @Test("Acknowledgements may be missing from a trace that does not show every message")
  func hiddenMessages() throws {
    let hidden = trace.replacing(#","isOrdered":true,"showsMessages":true"#, with: "")
    #expect(try hidden.check().verdict == .conforms)
  }

  @Test("The only voter needs no acknowledgement")
  func oneVoter() throws {
    let alone = trace.replacing(#"["n1","n2","n3"]"#, with: #"["n1"]"#)
    #expect(try alone.check().verdict == .conforms)
    #expect(try alone.replacing("atOnce", with: "onEvidence").check().violated == [.commitQuorum])
  }
}
