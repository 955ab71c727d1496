import RaftTraceChecker
import Testing
import TraceFormat

@Suite("What a reader left out limits the verdict")
struct ReaderOmissionTests {
  private func report(roles: [Role], _ notes: [Note]) -> CheckReport {
    let symbols = TraceSymbols()
    var checker = TraceChecker(symbols: symbols)
    checker.consider(items: notes.map(TraceItem.note))
    for (line, role) in zip(UInt32(1)..., roles) {
      var event = TraceEvent(
        group: TraceSymbols.defaultGroup, server: symbols.server("n1"),
        position: SourcePosition(file: symbols.file("run.log"), line: line), kind: .roleChanged(role))
      event.observation.currentTerm = .known(Term(UInt64(line)))
      checker.consider(event, dialect: SourceDialect())
    }
    return checker.finishEvents()
  }

  @Test func `A skipped leader matters only if no leader was read`() {
    #expect(report(roles: [.follower, .candidate], []).verdict == .conforms)
    let notes = [Note.skippedLeader(file: "run.log", line: 3)]
    #expect(report(roles: [.follower, .candidate], notes).verdict == .inconclusive)
    #expect(report(roles: [.follower, .leader], notes).verdict == .conforms)
  }

  @Test(arguments: [false, true])
  func `After an ignored decrease, terms do not count as monotonic`(hasDecrease: Bool) {
    let notes: [Note] = hasDecrease ? [.ignoredDecrease] : []
    let result = report(roles: [.follower, .leader], notes).properties.first { $0.kind == .termMonotonic }
    #expect(result?.status == (hasDecrease ? .notObservable : .held))
  }
}
