import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A line that could not be read could have been anything")
struct GapTests {
  @Test("A server may have restarted in a gap: no state of one incarnation is compared across it")
  func restartInGap() {
    var trace = TraceBuilder()
    trace.term("n1", 5)
    trace.commit("n1", 9)
    trace.term("n1", 4)
    trace.commit("n1", 3)
    #expect(check(trace, gapAfter: 4).violated == [.termMonotonic, .commitMonotonic])
    expectNoAlarm(check(trace, gapAfter: 2))
  }

  @Test("Checks that compare servers by term and index still apply across a gap")
  func leadersOverGap() {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 2)
    trace.add("n1", .leaderObserved(trace.id("n2"))) { $0.currentTerm = .known(Term(2)) }
    #expect(check(trace, gapAfter: 1).violated == [.electionSafety])
  }

  private func check(_ trace: TraceBuilder, gapAfter count: Int) -> CheckReport {
    var checker = TraceChecker(symbols: trace.symbols)
    for (i, event) in trace.events.enumerated() {
      checker.consider(event, dialect: trace.dialect)
      if i + 1 == count { checker.noteGap(dialect: trace.dialect) }
    }
    return checker.finish()
  }
}
