import RaftTraceChecker
import Testing
import TraceFormat

@Suite("What a reader left out limits the verdict")
struct ReaderOmissionTests {
  private func report(roles: [Role], _ doubts: InputDoubts) -> CheckReport {
    let symbols = TraceSymbols()
    var checker = EventChecker(symbols: symbols)
    checker.doubts = doubts
    for (line, role) in zip(UInt32(1)..., roles) {
      var event = TraceEvent(
        group: TraceSymbols.defaultGroup, server: symbols.server("n1"),
        position: SourcePosition(file: symbols.file("run.log"), line: line), kind: .roleChanged(role))
      event.observation.currentTerm = .known(Term(UInt64(line)))
      checker.consider(event, dialect: SourceDialect())
    }
    return checker.finish()
  }

  @Test func `A skipped leader matters only if no leader was read`() {
    var doubts = InputDoubts()
    #expect(report(roles: [.follower, .candidate], doubts).verdict == .conforms)
    doubts.skippedLeaderLines["run.log"] = 3
    #expect(report(roles: [.follower, .candidate], doubts).verdict == .inconclusive)
    #expect(report(roles: [.follower, .leader], doubts).verdict == .conforms)
  }

  @Test(arguments: [false, true])
  func `After an ignored decrease, terms do not count as monotonic`(hasDecrease: Bool) {
    var doubts = InputDoubts()
    doubts.hasIgnoredDecrease = hasDecrease
    let result = report(roles: [.follower, .leader], doubts).properties.first { $0.kind == .termMonotonic }
    #expect(result?.status == (hasDecrease ? .notObservable : .held))
  }
}
