import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("TermMonotonic")
struct TermMonotonicTests {
  @Test("A term that falls while a server runs violates TermMonotonic")
  func termFalls() {
    var trace = TraceBuilder()
    trace.term("n1", 5)
    trace.term("n1", 4)
    expectViolations([.termMonotonic], trace)
  }

  @Test("A term that was not stored may be lost in a crash; one that was recovered before may not")
  func termOverRestart() {
    var lost = TraceBuilder()
    lost.start("n1", term: 4, last: 9)
    lost.role("n1", .candidate, term: 5)
    lost.start("n1", term: 4, last: 9)
    expectHeld(.termMonotonic, lost)

    var fallen = TraceBuilder()
    fallen.start("n1", term: 4, last: 9)
    fallen.start("n1", term: 3, last: 9)
    expectViolations([.termMonotonic], fallen)
  }
}
