import RaftExploration
import TraceFormat

extension Minimizer {
  /// The slice of the trace, sliced again until that no longer shortens it, so that a second run changes nothing.
  func excerpt(
    _ report: CheckReport, _ effort: inout Effort, _ progress: (MinimizationProgress) -> Bool
  ) -> Minimization {
    var best = SliceSearch.Found(trace: trace, report: report)
    var failure = KeptFailure(target, keepsDamage: keepsDamage, of: trace, report, symbols)
    while !effort.isStopped, let kept = failure, let found = slice(of: best, kept, &effort, progress),
      found.trace.lines.count < best.trace.lines.count,
      report.questionableLines.isSuperset(of: found.report.accusedLines)
    {
      best = found
      failure = KeptFailure(target, keepsDamage: keepsDamage, of: found.trace, found.report, symbols)
    }
    return Minimization(
      target: target, method: .evidence, before: TraceSize(of: trace, symbols),
      after: TraceSize(of: best.trace, symbols), result: best.trace, report: best.report,
      oracleCalls: effort.calls, isOneMinimal: !effort.isStopped && failure != nil, damage: failure?.damage)
  }

  private func slice(
    of whole: SliceSearch.Found, _ failure: KeptFailure, _ effort: inout Effort,
    _ progress: (MinimizationProgress) -> Bool
  ) -> SliceSearch.Found? {
    // A summary would state as a fact what a server's log or a guessed line only suggests.
    let isFromLogs =
      trace.recording.hasServerLogs
      || trace.dialects.contains { $0.needs.denies(.regularLines) || $0.isGuess }
    let hasOnlyStates = trace.lines.allSatisfy { [.observed, .start, .crash].contains($0.event.kind.name) }
    let summarizes = writesSummaries && (!isFromLogs || hasOnlyStates)
    let states = OriginalStates(whole.trace, whole.report, symbols)
    let keepsClaims = summarizes && !whole.report.recording.changes.omitsByHabit
    let form = simplestForm(of: whole.trace, keepsClaims: keepsClaims, failure, states)
    let slice = Slice(of: form, failure, states, whole.report, writesSummaries: summarizes, symbols)
    var search = SliceSearch(slice, failure, symbols)
    search.begin()
    let earlierCalls = effort.calls
    effort.isStopped = !search.reduce { size, calls in
      progress(MinimizationProgress(pass: "slice", size: size, oracleCalls: earlierCalls + calls))
    }
    effort.calls += search.calls
    return search.best
  }

  /// The same lines as one input, and without claims of completeness, as far as they then show the same failure and states.
  private func simplestForm(
    of whole: RecordedTrace, keepsClaims: Bool, _ failure: KeptFailure, _ states: OriginalStates
  ) -> RecordedTrace {
    let claimings = keepsClaims ? [whole] : [whole.withdrawing([.isComplete, .showsMessages]), whole]
    let forms = claimings.flatMap { ($0.dialects.count > 1 ? $0.joined().asList : []) + [$0] }
    let simplest = forms.first { form in
      guard form.dialects != whole.dialects else { return true }
      let report = form.check(symbols: symbols)
      return failure.isShown(by: form, report, symbols)
        && states.confirm(form.states(report, symbols), at: Array(form.lines.indices))
    }
    return simplest ?? whole
  }
}
