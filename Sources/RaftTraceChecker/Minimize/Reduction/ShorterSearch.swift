import RaftExploration
import RaftModel
import TraceDiagnosis

/// Searches breadth first for a shorter run of the same model that breaks the same invariant.
///
/// Removing steps cannot find a different path. The given run sets the bounds: no higher term, no longer log, no new kind of
/// fault. Narrower bounds are tried first, because they have few states and show most faults; the bounds of a 17-step run have
/// too many states to find a 9-step one.
struct ShorterSearch {
  /// The most distinct states to visit.
  var distinctMaximum = 20_000
  /// The model of the run, restricted to the one invariant that a shorter run must break.
  private let model: RaftModel

  /// - Parameter invariant: the name of the invariant that a run must break.
  /// - Returns: nil for a name that no invariant of the model has.
  init?(_ model: RaftModel, invariant: String) {
    var model = model
    model.invariants = model.invariants.filter { $0.name == invariant }
    guard !model.invariants.isEmpty else { return nil }
    self.model = model
  }

  /// A run with fewer steps than these actions; nil if none is found or the actions cannot be executed.
  ///
  /// - Parameter goesOn: called periodically; false stops the search.
  func shorterRun(than actions: [Action], shouldContinue: () -> Bool) -> [Action]? {
    guard actions.count > 1, let behavior = behavior(of: actions) else { return nil }
    var bounds = Bounds(around: behavior)
    bounds.losesMessages = actions.contains { if case .lose = $0 { true } else { false } }
    for bounds in bounds.narrower + [bounds] {
      var explorer = Explorer(model)
      explorer.system.bounds = bounds
      explorer.depthMaximum = actions.count - 1
      explorer.distinctMaximum = distinctMaximum
      explorer.batchSize = 512
      let exploration = explorer.run { _ in shouldContinue() }
      if let shorter = exploration.broken.first?.counterexample { return shorter.steps.map(\.action) }
    }
    return nil
  }

  private func behavior(of actions: [Action]) -> Behavior? {
    var behavior = Behavior(initialState: model.initialState)
    for action in actions {
      var state = behavior.lastState
      do { try model.take(action, in: &state) } catch { return nil }
      behavior.append(action, state)
    }
    return behavior
  }

  /// Tests the run that the search finds.
  func reduce<Problem>(_ reduction: inout Reduction<Problem>) where Problem.Element == ScheduledStep {
    let steps = reduction.current
    guard steps.allSatisfy({ $0.deviation == nil }) else { return }
    let shorter = shorterRun(than: steps.map(\.action)) { reduction.shouldContinue() }
    guard let shorter, let executed = reduction.attempt(shorter.map { ScheduledStep($0) }),
      executed.count < steps.count
    else { return }
    reduction.replace(with: executed)
  }
}

extension Bounds {
  /// The narrower bounds with one or two terms, few entries and no faults, narrowest first.
  fileprivate var narrower: [Bounds] {
    [(1, 1), (1, 2), (2, 1)].map { term, length -> Bounds in
      var bounds = self
      bounds.termMaximum = min(termMaximum, term)
      bounds.logLengthMaximum = min(logLengthMaximum, length)
      bounds.messageMaximum = min(messageMaximum, 2)
      bounds.restartMaximum = 0
      bounds.losesMessages = false
      return bounds
    }.filter { $0 != self }.uniqued
  }
}
