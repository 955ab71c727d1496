import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("IdentityStable")
struct IdentityStableTests {
  @Test("A blank start after an incarnation with a stored term violates IdentityStable and TermMonotonic")
  func wiped() {
    var trace = TraceBuilder()
    trace.start("n1", term: 4, last: 9, commit: 7)
    trace.start("n1", term: 0, last: 0, commit: 0)
    trace.term("n2", 4)
    expectViolations([.identityStable, .termMonotonic], trace)

    var declared = trace
    declared.dialect.reusesIdentities = true
    expectViolations([], declared)
  }

  @Test("A recovered log that is shorter than the commit index on disk violates IdentityStable")
  func restoredBackup() {
    var trace = TraceBuilder()
    trace.start("n1", term: 4, last: 9, commit: 7)
    trace.start("n1", term: 4, last: 6, commit: 5)
    expectViolations([.identityStable], trace)
  }

  @Test("An uncommitted tail may be lost or truncated over a restart")
  func shorterTail() {
    var trace = TraceBuilder()
    trace.start("n1", term: 4, last: 9, commit: 7)
    trace.start("n1", term: 5, last: 7, commit: 7)
    expectHeld(.identityStable, trace)
  }
}
