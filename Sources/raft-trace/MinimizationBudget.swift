import RaftTraceChecker
import TraceRendering

/// Stops a minimization at its time limit, at its limit on candidates, or on Ctrl-C.
final class MinimizationBudget {
  private let seconds: Int
  private let candidates: Int?
  private let start = ContinuousClock.now
  private let line = ProgressLine(isWanted: false)
  /// Why the minimization ended.
  private(set) var ending = MinimizationSummary.Ending.finished

  init(seconds: Int, candidates: Int?) {
    self.seconds = seconds
    self.candidates = candidates
  }

  /// Runs any search, which asks its argument whether to continue.
  func run<Result>(_ search: (@escaping (MinimizationProgress) -> Bool) throws -> Result) rethrows -> Result {
    Interruption.begin()
    defer {
      Interruption.end()
      line.end()
    }
    return try search { self.allows($0) }
  }

  /// Seconds since the beginning.
  var elapsed: Double { (ContinuousClock.now - start) / .seconds(1) }

  private func allows(_ progress: MinimizationProgress) -> Bool {
    if Interruption.isWanted {
      ending = .interrupted
    } else if elapsed >= Double(seconds)
      || !progress.isWaiting && candidates.map({ progress.oracleCalls >= $0 }) ?? false
    {
      ending = .budget
    }
    line.show(
      "size \(progress.size), \(progress.oracleCalls) candidates checked (pass: \(progress.pass)), \(Int(elapsed)) s"
    )
    return ending == .finished
  }
}
