import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("OneVotePerTerm after votes in later terms, Raft §5.2")
struct OldTermVoteTests {
  @Test("A second vote in an old term is a violation, and a repeated vote is not")
  func oldTerm() throws {
    let trace = try VerdictFixture("second-vote-in-an-old-term")
    #expect(try trace.check().witnessLines(of: .oneVotePerTerm) == [3, 6])
    #expect(try trace.replacing(#""n1""#, with: #""n2""#).check().verdict == .conforms)
  }

  @Test("The first vote is remembered over many terms")
  func manyTerms() {
    var trace = TraceBuilder()
    for term in UInt64(1)...500 { trace.grant("n3", to: "n2", term: term) }
    trace.grant("n3", to: "n1", term: 2)
    #expect(trace.check().witnessLines(of: .oneVotePerTerm) == [2, 501])
  }

  @Test("Across a restart the first vote counts only if it was on disk", arguments: [true, false])
  func restart(isStored: Bool) {
    var trace = TraceBuilder()
    trace.grant("n3", to: "n2", term: 1)
    if isStored { trace.add("n3", .persisted(Persistence(coversTermAndVote: true))) }
    trace.grant("n3", to: "n2", term: 2)
    trace.start("n3")
    trace.grant("n3", to: "n1", term: 1)
    #expect(trace.check().violated.contains(.oneVotePerTerm) == isStored)
  }

  @Test(
    "Two votes after a restart conflict, whatever the crash lost",
    arguments: [UInt64(4), 5], ["n1", "n2"])
  func afterLostVote(lostTerm: UInt64, second: String) {
    var trace = TraceBuilder()
    trace.grant("n3", to: "n2", term: lostTerm)
    trace.start("n3", term: 3)
    trace.grant("n3", to: "n2", term: 4)
    trace.grant("n3", to: second, term: 4)
    #expect(trace.check().witnessLines(of: .oneVotePerTerm) == (second == "n1" ? [3, 4] : nil))
  }

  @Test("A new server under a reused name has no old votes")
  func reusedName() {
    var trace = TraceBuilder {
      $0.reusesIdentities = true
      $0.durability = .atOnce
    }
    for term in UInt64(1)...2 { trace.grant("n3", to: "n2", term: term) }
    trace.start("n3", term: 0)
    for term in UInt64(1)...2 { trace.grant("n3", to: "n1", term: term) }
    expectHeld(.oneVotePerTerm, trace)
  }
}
