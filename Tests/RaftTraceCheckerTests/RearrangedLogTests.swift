import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

@Suite("Cutting, reversing, joining, exporting and omitting logs neither makes nor hides a violation")
struct RearrangedLogTests {
  private static let seeds =
    1...TestScale.value(quick: 1, full: 12) * TestScale.seeds(full: 1).upperBound

  /// Whether the report says CONFORMS without a remark on the order or a suspected violation.
  private func isPlain(_ result: CheckResult) -> Bool {
    let report = result.report
    return report.verdict == .conforms && report.orderDoubts.isEmpty && report.serversInSeveralFiles.isEmpty
      && !result.diagnosis.warnings.contains { $0.name.category == .suspectedViolation }
  }

  @Test(.long, arguments: TestScale.sample(RearrangedSample.Run.all), TestScale.sample([false, true]))
  func `A healthy or recovered run never violates, and a violating run never plainly conforms`(
    run: RearrangedSample.Run, isComplete: Bool
  ) throws {
    let clean = try RearrangedSample(unchanged: run).check(isComplete: isComplete)
    #expect(isPlain(clean) == (run.kind != .violating))
    #expect(run.kind != .violating || !isComplete || clean.verdict == .violates)
    #expect(clean.symbols.run.lifetimes.later.isEmpty == (run.kind != .recovered))
    var verdicts: [Verdict] = []
    for seed in Self.seeds {
      var random = SeededRandom(seed: seed * 1000 + UInt64(run.description.count) * 2 + (isComplete ? 1 : 0))
      let sample = try RearrangedSample(run, using: &random)
      let result = try sample.check(isComplete: isComplete)
      if run.kind != .violating {
        #expect(result.verdict != .violates, "seed \(seed): \(sample)")
      } else if sample.hasAllLogs {
        #expect(!isPlain(result), "seed \(seed): \(sample)")
      }
      if sample.hasAllLogs { verdicts.append(result.verdict) }
    }
    // Doubting everything would satisfy the rule above.
    #expect(verdicts.count { $0 == clean.verdict } * 2 >= max(verdicts.count, 1))
  }
}
