import RaftExploration
import TraceFormat

extension Minimizer {
  /// A shorter run with the counterexample's wrong step, or else an excerpt; nil if only a run will do and none is found.
  func minimize(_ original: Counterexample, _ progress: @escaping (MinimizationProgress) -> Bool)
    -> Minimization?
  {
    let count = original.behavior.states.count
    let damage = keepsDamage ? original.firstDamage : nil
    var calls = 0
    func minimization(_ found: Counterexample, _ method: Minimization.Method, isOneMinimal: Bool)
      -> Minimization
    {
      let isShorter = found.behavior.states.count < count
      let result = isShorter ? found : original
      return Minimization(
        target: target.isShown(by: result.report) ? target : result.target ?? target,
        method: isShorter ? method : .untouched, before: original.size(symbols),
        after: result.size(symbols), result: result.trace, report: result.report, oracleCalls: calls,
        isOneMinimal: isOneMinimal, damage: damage, counterexample: result)
    }
    var unfinished: Minimization?
    let learning = MinimizationProgress(pass: "rules", size: count - 1, oracleCalls: 0)
    if approach != .evidence,
      let search = ShorterBehavior(
        original, target: damage ?? target, symbols, mayContinue: { progress(learning) })
    {
      search.run(progress: progress)
      calls = search.calls
      if let best = search.best {
        let rules = Minimization.RerunDescription(mutation: nil, deviationCount: 1, servers: [])
        let run = minimization(best, .rerun(rules), isOneMinimal: search.isOneMinimal)
        // A search that was stopped may have removed next to nothing, and an excerpt needs no search.
        guard search.isStopped, best.behavior.states.count - 1 > BehaviorExcerpt.fewSteps, approach != .rerun,
          original.behavior.origin != .rerun
        else { return run }
        unfinished = run
      }
    }
    guard approach != .rerun else { return nil }
    // An excerpt keeps the printed numbers, which a rerun no longer has.
    guard original.behavior.origin != .rerun else {
      return minimization(original, .untouched, isOneMinimal: false)
    }
    let excerpt = BehaviorExcerpt(original, target: keepsDamage ? damage : target, symbols).run {
      [calls] now in
      progress(MinimizationProgress(pass: now.pass, size: now.size, oracleCalls: now.oracleCalls + calls))
    }
    calls += excerpt.calls
    var result = minimization(excerpt.result ?? original, .evidence, isOneMinimal: false)
    if case .evidence = result.method, let steps = excerpt.result?.behavior.states.dropFirst() {
      result.contextStates = Set(steps.map(\.number)).subtracting(original.story.dependencies)
      result.after.steps = steps.count - result.contextStates.count
    }
    if let unfinished, !result.after.isLess(than: unfinished.after) { return unfinished }
    return result
  }
}
