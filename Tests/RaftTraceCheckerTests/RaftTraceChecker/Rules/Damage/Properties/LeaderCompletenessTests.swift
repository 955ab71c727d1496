import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("LeaderCompleteness, Raft §5.4.3")
struct LeaderCompletenessTests {
  private func campaign(
    _ trace: inout TraceBuilder, _ server: String, term: UInt64, last: UInt64, lastTerm: UInt64
  ) {
    let request = RequestVoteRequest(
      lastLogIndex: .known(LogIndex(last)), lastLogTerm: .known(Term(lastTerm)))
    trace.send(server, to: "n9", term: term, .requestVoteRequest(request))
  }

  @Test("A leader elected without an entry that was committed in an earlier term violates it")
  func atElection() {
    var trace = TraceBuilder()
    trace.commit("n2", 147, term: 2)
    campaign(&trace, "n3", term: 4, last: 68, lastTerm: 2)
    trace.role("n3", .leader, term: 4)
    expectViolations([.leaderCompleteness], trace)
  }

  @Test(
    "The line of an election may show the log of the candidate that the server still is",
    arguments: [UInt64(68), 147])
  func shownBefore(last: UInt64) {
    var trace = TraceBuilder()
    trace.commit("n2", 147, term: 2)
    trace.add("n3", .roleChanged(.leader)) {
      $0.moment = .before
      $0.role = .known(.candidate)
      $0.currentTerm = .known(Term(4))
      $0.lastLogIndex = .known(LogIndex(last))
      $0.lastLogTerm = .known(Term(2))
    }
    expectViolations(last < 147 ? [.leaderCompleteness] : [], trace)
  }

  @Test("A stale leader that commits in its old term what a later leader lacks violates it too")
  func atCommit() {
    var trace = TraceBuilder()
    campaign(&trace, "n3", term: 4, last: 68, lastTerm: 2)
    trace.role("n3", .leader, term: 4)
    trace.commit("n2", 147, term: 2)
    expectViolations([.leaderCompleteness], trace)
  }

  @Test(
    "Entries that a leader commits beyond its log at election have its term, though no line says so")
  func termOfOwnEntry() {
    for (index, violated) in [(2, true), (1, false)] as [(UInt64, Bool)] {
      var trace = TraceBuilder()
      campaign(&trace, "n1", term: 2, last: 1, lastTerm: 1)
      trace.role("n1", .leader, term: 2)
      trace.add("n1", .committed(CommitAdvance(index: LogIndex(index)))) { $0.currentTerm = .known(Term(2)) }
      campaign(&trace, "n3", term: 6, last: 51, lastTerm: 1)
      trace.role("n3", .leader, term: 6)
      expectViolations(violated ? [.leaderCompleteness] : [], trace)
    }
  }

  @Test("A candidate with a short log that is not elected proves nothing")
  func onlyCandidate() {
    var trace = TraceBuilder()
    trace.commit("n2", 147, term: 2)
    campaign(&trace, "n3", term: 4, last: 68, lastTerm: 2)
    trace.role("n3", .candidate, term: 4)
    expectNotObservable(.leaderCompleteness, trace)
  }

  @Test("A leader of the term in which the commit happened, or of an earlier one, may lack the entry")
  func earlierLeaders() {
    var trace = TraceBuilder()
    campaign(&trace, "n3", term: 4, last: 68, lastTerm: 2)
    trace.role("n3", .leader, term: 4)
    trace.commit("n2", 147, term: 4)
    trace.commit("n1", 147, term: 5)
    expectNotObservable(.leaderCompleteness, trace)
  }

  @Test("The entry's own term is no bound: a stale leader between it and the commit is legal (Figure 8)")
  func figure8() {
    var trace = TraceBuilder()
    campaign(&trace, "n3", term: 3, last: 1, lastTerm: 1)
    trace.role("n3", .leader, term: 3)
    trace.commit("n1", 2, entryTerm: 2, term: 4)
    expectNotObservable(.leaderCompleteness, trace)
  }

  @Test("A long log whose last term is older than a committed entry lacks that entry")
  func olderLastTerm() {
    var trace = TraceBuilder()
    trace.commit("n2", 10, entryTerm: 3, term: 3)
    campaign(&trace, "n3", term: 4, last: 12, lastTerm: 2)
    trace.role("n3", .leader, term: 4)
    expectViolations([.leaderCompleteness], trace)
  }

  @Test("A commit that shows no term is bounded by the server's next shown term")
  func commitWithoutTerm() {
    for (next, violated) in [(3, true), (4, false)] as [(UInt64, Bool)] {
      var trace = TraceBuilder()
      trace.term("n2", 2)
      trace.commit("n2", 10)
      trace.term("n2", next)
      campaign(&trace, "n3", term: 4, last: 5, lastTerm: 2)
      trace.role("n3", .leader, term: 4)
      expectViolations(violated ? [.leaderCompleteness] : [], trace)
    }
  }

  @Test("A complete leader holds")
  func complete() {
    var trace = TraceBuilder()
    trace.commit("n2", 10, entryTerm: 2, term: 2)
    campaign(&trace, "n3", term: 4, last: 10, lastTerm: 2)
    trace.role("n3", .leader, term: 4)
    expectHeld(.leaderCompleteness, trace)
  }

  @Test("The frontier of facts answers as the plain list of all facts does", .long)
  func frontierAgainstPlainTwin() {
    for seed in UInt64(1)...200 {
      var generator = SeededRandom(seed: seed)
      var trace = TraceBuilder()
      var commits: [(term: UInt64, index: UInt64)] = []
      var leaders: [(term: UInt64, last: UInt64)] = []
      for step in 0..<12 {
        let term = UInt64.random(in: 1...6, using: &generator)
        let index = UInt64.random(in: 1...6, using: &generator)
        if Bool.random(using: &generator) {
          trace.commit("c\(step)", index, term: term)
          commits.append((term, index))
        } else if !leaders.contains(where: { $0.term == term }) {
          campaign(&trace, "l\(step)", term: term, last: index, lastTerm: 0)
          trace.role("l\(step)", .leader, term: term)
          leaders.append((term, index))
        }
      }
      let plain = leaders.contains { leader in
        commits.contains { $0.term < leader.term && $0.index > leader.last }
      }
      #expect(trace.check().violated.contains(.leaderCompleteness) == plain, "seed \(seed)")
    }
  }

  @Test("A leader whose last entry is from an earlier term has the log that it was elected with")
  func logInOffice() {
    func trace(lastTerm: UInt64) -> TraceBuilder {
      var trace = TraceBuilder()
      trace.commit("n1", 5, entryTerm: 3, term: 3)
      trace.add("n2", .observed) {
        $0.currentTerm = .known(Term(7))
        $0.role = .known(.leader)
        $0.lastLogIndex = .known(LogIndex(6))
        $0.lastLogTerm = .known(Term(lastTerm))
      }
      return trace
    }
    expectViolations([.leaderCompleteness], trace(lastTerm: 1))
    expectHeld(.leaderCompleteness, trace(lastTerm: 3))
    expectNotObservable(.leaderCompleteness, trace(lastTerm: 7))
  }

  @Test("Entries up to the commit index in a leader's request are committed")
  func commitOfRequest() {
    var trace = TraceBuilder()
    trace.receive(
      "n2", from: "n1", term: 2,
      .appendEntriesRequest(AppendEntriesRequest(leaderCommit: .known(LogIndex(21)))))
    campaign(&trace, "n3", term: 3, last: 12, lastTerm: 2)
    trace.role("n3", .leader, term: 3)
    expectViolations([.leaderCompleteness], trace)
  }
}
