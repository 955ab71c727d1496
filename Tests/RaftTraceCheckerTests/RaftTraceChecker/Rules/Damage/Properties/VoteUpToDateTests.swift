import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("VoteUpToDate")
struct VoteUpToDateTests {
  private func decide(
    _ trace: inout TraceBuilder, candidate: (UInt64, UInt64), voter: (UInt64, UInt64), granted: Bool = true
  ) {
    let vote = VoteDecision(
      candidate: trace.id("n1"), term: .known(Term(9)), isGranted: granted,
      lastLogIndex: .known(LogIndex(candidate.1)), lastLogTerm: .known(Term(candidate.0)))
    trace.add("n2", .voteDecided(vote)) {
      $0.lastLogTerm = .known(Term(voter.0))
      $0.lastLogIndex = .known(LogIndex(voter.1))
    }
  }

  @Test(
    "A vote for a candidate whose log is behind violates VoteUpToDate",
    arguments: [((1, 9), (2, 3)), ((2, 3), (2, 4))] as [((UInt64, UInt64), (UInt64, UInt64))])
  func staleCandidate(_ candidate: (UInt64, UInt64), _ voter: (UInt64, UInt64)) {
    var trace = TraceBuilder()
    decide(&trace, candidate: candidate, voter: voter)
    expectViolations([.voteUpToDate], trace)
    var refused = TraceBuilder()
    decide(&refused, candidate: candidate, voter: voter, granted: false)
    expectNotObservable(.voteUpToDate, refused)
  }

  @Test(
    "A vote for a candidate whose log is as good or better is right",
    arguments: [((3, 1), (2, 9)), ((2, 4), (2, 4)), ((2, 5), (2, 4))]
      as [((UInt64, UInt64), (UInt64, UInt64))])
  func goodCandidate(_ candidate: (UInt64, UInt64), _ voter: (UInt64, UInt64)) {
    var trace = TraceBuilder()
    decide(&trace, candidate: candidate, voter: voter)
    expectHeld(.voteUpToDate, trace)
  }

  @Test("The log shown with an answer is that of the decision only in a complete trace")
  func requestThenResponse() {
    func trace(isComplete: Bool, showsLogAt line: Int) -> TraceBuilder {
      var trace = TraceBuilder { $0.isComplete = isComplete }
      let request = RequestVoteRequest(lastLogIndex: .known(LogIndex(3)), lastLogTerm: .known(Term(1)))
      let granted = RequestVoteResponse(voteGranted: .known(true))
      func showLog(_ observation: inout Observation) {
        observation.lastLogTerm = .known(Term(2))
        observation.lastLogIndex = .known(LogIndex(1))
      }
      trace.receive("n2", from: "n1", term: 9, .requestVoteRequest(request)) { if line == 1 { showLog(&$0) } }
      trace.send("n2", to: "n1", term: 9, .requestVoteResponse(granted)) { if line == 2 { showLog(&$0) } }
      return trace
    }
    expectViolations([.voteUpToDate], trace(isComplete: true, showsLogAt: 1))
    expectViolations([.voteUpToDate], trace(isComplete: true, showsLogAt: 2))
    expectViolations([.voteUpToDate], trace(isComplete: false, showsLogAt: 1))
    expectNotObservable(.voteUpToDate, trace(isComplete: false, showsLogAt: 2))
  }

  @Test("In a complete trace the voter's last term may be known from what it acknowledged or appended before")
  func knownLastTerm() {
    for (candidateTerm, violated) in [(1, true), (2, false)] as [(UInt64, Bool)] {
      var trace = TraceBuilder { $0.isComplete = true }
      let probe = AppendEntriesRequest(
        prevLogIndex: .known(LogIndex(7)), prevLogTerm: .known(Term(2)), entries: EntryBatch(count: 0))
      trace.receive("n2", from: "n3", term: 2, .appendEntriesRequest(probe))
      trace.send(
        "n2", to: "n3", term: 2,
        .appendEntriesResponse(AppendEntriesResponse(success: .known(true), matchIndex: .known(LogIndex(7)))))
      let request = RequestVoteRequest(
        lastLogIndex: .known(LogIndex(9)), lastLogTerm: .known(Term(candidateTerm)))
      trace.receive("n2", from: "n1", term: 3, .requestVoteRequest(request))
      trace.send(
        "n2", to: "n1", term: 3, .requestVoteResponse(RequestVoteResponse(voteGranted: .known(true)))
      ) { $0.lastLogIndex = .known(LogIndex(7)) }
      expectViolations(violated ? [.voteUpToDate] : [], trace)
      #expect(trace.check().status(.voteUpToDate) == (violated ? .violated : .held))
    }
  }
}
