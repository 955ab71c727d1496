import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("CampaignWellFormed")
struct CampaignWellFormedTests {
  @Test("A campaign in a term in which the server already followed violates CampaignWellFormed")
  func noNewTerm() {
    var trace = TraceBuilder()
    trace.role("n1", .follower, term: 3)
    trace.role("n1", .candidate, term: 3)
    expectViolations([.campaignWellFormed], trace)
  }

  @Test("A campaign in a later term, or one logged twice, is well formed")
  func newTerm() {
    var trace = TraceBuilder()
    trace.role("n1", .follower, term: 3)
    trace.role("n1", .preCandidate, term: 3)
    trace.role("n1", .candidate, term: 5)
    trace.role("n1", .candidate, term: 5)
    expectHeld(.campaignWellFormed, trace)
  }

  @Test("A candidate that voted for another, or that holds an entry of its own term, is not well formed")
  func wrongCandidates() {
    var other = TraceBuilder()
    let rival = other.id("n2")
    other.add("n1", .roleChanged(.candidate)) {
      $0.currentTerm = .known(Term(3))
      $0.votedFor = .known(rival)
    }
    expectViolations([.campaignWellFormed, .oneVotePerTerm], other)

    var ahead = TraceBuilder()
    ahead.send(
      "n1", to: "n2", term: 3,
      .requestVoteRequest(RequestVoteRequest(lastLogIndex: .known(LogIndex(4)), lastLogTerm: .known(Term(3))))
    )
    expectViolations([.campaignWellFormed], ahead)
  }

  @Test("Entries that a server held before any term were bootstrapped, and their terms say nothing")
  func bootstrapped() {
    for (last, violated) in [(3, false), (4, true)] as [(UInt64, Bool)] {
      var trace = TraceBuilder()
      trace.start("n1")
      trace.add("n1", .observed) {
        $0.currentTerm = .known(Term(0))
        $0.lastLogIndex = .known(LogIndex(3))
      }
      let request = RequestVoteRequest(lastLogIndex: .known(LogIndex(last)), lastLogTerm: .known(Term(2)))
      trace.send("n1", to: "n2", term: 2, .requestVoteRequest(request))
      expectViolations(violated ? [.campaignWellFormed] : [], trace)
    }
  }

  @Test("A server that shows its new term before its new role has not followed in that term")
  func termBeforeRole() {
    var trace = TraceBuilder()
    trace.add("n1", .campaignStarted) {
      $0.currentTerm = .known(Term(4))
      $0.role = .known(.follower)
    }
    trace.role("n1", .candidate, term: 4)
    expectHeld(.campaignWellFormed, trace)
  }
}
