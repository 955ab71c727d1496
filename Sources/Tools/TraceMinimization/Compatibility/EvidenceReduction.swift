public import TraceFormat

/// Reduces an observed trace to an excerpt that proves a violation, as a `Minimizer` with the approach `evidence` does.
public struct EvidenceReduction {
  private let trace: RecordedTrace
  private let symbols: TraceSymbols
  private let target: ViolationTarget
  private let report: CheckReport?

  /// - Parameter target: the violation to keep; the check of the trace must show it.
  /// - Parameter report: the check of the trace; computed if nil.
  public init(
    trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget, report: CheckReport? = nil
  ) {
    self.trace = trace
    self.symbols = symbols
    self.target = target
    self.report = report
  }

  /// Reduces until no single step can go, or until `progress` returns false; the best so far is then the result.
  ///
  /// - Parameter progress: called before each candidate is tested.
  /// - Returns: the reduced trace, the number of checks, and whether the result is 1-minimal. A trace that does not show the
  ///   target is returned unchanged.
  public func run(
    progress: (MinimizationProgress) -> Bool = { _ in true }
  ) -> (trace: RecordedTrace, calls: Int, isOneMinimal: Bool) {
    let whole = report ?? trace.check(symbols: symbols)
    guard target.isShown(by: whole) else { return (trace, 1, false) }
    var minimizer = Minimizer(trace, symbols: symbols, target: target, report: whole)
    minimizer.approach = .evidence
    let found = withoutActuallyEscaping(progress) { minimizer.searchLines(whole, $0) }
    return (found?.result ?? trace, found?.oracleCalls ?? 1, found?.isOneMinimal ?? false)
  }
}
