package import TraceFormat

@testable package import RaftTraceChecker

/// Runs only the search over lines of a `Minimizer`.
package struct EvidenceReduction {
  private let trace: RecordedTrace
  private let symbols: TraceSymbols
  private let target: ViolationTarget

  package init(trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget) {
    self.trace = trace
    self.symbols = symbols
    self.target = target
  }

  /// A trace that does not show the target is returned unchanged.
  package func run(
    progress: (MinimizationProgress) -> Bool = { _ in true }
  ) -> (trace: RecordedTrace, calls: Int, isOneMinimal: Bool) {
    let whole = trace.check(symbols: symbols)
    guard target.isShown(by: whole) else { return (trace, 1, false) }
    var minimizer = Minimizer(trace, symbols: symbols, target: target, report: whole)
    minimizer.approach = .evidence
    let found = withoutActuallyEscaping(progress) { minimizer.searchLines(whole, $0) }
    return (found?.result ?? trace, found?.oracleCalls ?? 1, found?.isOneMinimal ?? false)
  }
}
