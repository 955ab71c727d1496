import RaftExploration
import TraceFormat

/// Removes steps from a behavior, and lets TLC take the remaining ones again.
///
/// Of an action's successors, a step takes the one whose differences are most like its own. It is skipped if none is alike, which
/// also removes the steps that depended on a removed one. Every candidate is therefore a behavior of the specification.
final class TLCReduction: ReductionProblem {
  struct Element {
    var action: Int
    var signature: StepLikeness.Signature
  }

  /// The shortest run so far.
  private(set) var best: TLCRun
  private(set) var calls = 0
  private(set) var isOneMinimal = false
  /// The error that ended the search.
  private(set) var error: TLCError?
  private let space: TLCStateSpace
  private let goal: TLCGoal
  private let likeness: StepLikeness
  private let accepts: (TLCRun) -> Bool
  /// Many candidates lead to the same run, because steps are skipped.
  private var acceptances: [TLCRun: Bool] = [:]

  /// A step that changes the same leaves to other values has a likeness of 1, and one that loses a leaf or two a little less.
  private static let likenessMinimum = 0.8

  /// - Parameter accepts: a further condition on a run that reaches the goal.
  init(_ goal: TLCGoal, in space: TLCStateSpace, accepts: @escaping (TLCRun) -> Bool) {
    self.goal = goal
    self.space = space
    self.accepts = accepts
    best = goal.run
    likeness = StepLikeness(space, first: goal.run.states[0])
  }

  func run(progress: @escaping (MinimizationProgress) -> Bool) {
    isOneMinimal = best.actions.isEmpty
    guard !isOneMinimal,
      var reduction = Reduction(self, start: steps(of: best), progress: { self.error == nil && progress($0) })
    else { return }
    reduction.pass = "steps"
    ChunkReduction.reduce(&reduction)
    reduction.replace(with: steps(of: best))
    repeat { OneByOne.reduce(&reduction) } while OneByOne.removePair(&reduction)
    calls = reduction.callCount
    isOneMinimal = !reduction.isStopped && error == nil && reduction.current.count == best.actions.count
  }

  func attempt(_ candidate: [Element]) -> [Element]? {
    do {
      guard let run = try replay(candidate) else { return nil }
      if acceptances[run] == nil { acceptances[run] = try isConfirmed(run) ? accepts(run) : false }
      guard acceptances[run] == true else { return nil }
      if run.actions.count < best.actions.count { best = run }
      return steps(of: run)
    } catch {
      self.error = error
      return nil
    }
  }

  private func steps(of run: TLCRun) -> [Element] {
    run.actions.enumerated().map {
      Element(action: $1, signature: likeness.signature(from: run.states[$0], to: run.states[$0 + 1]))
    }
  }

  /// The run up to the goal; nil if the steps do not reach it.
  private func replay(_ steps: [Element]) throws(TLCError) -> TLCRun? {
    var run = TLCRun(states: [goal.run.states[0]])
    for step in steps {
      let state = run.states[run.actions.count]
      let level = run.states.count
      let ranked = try space.successors(of: state, by: step.action, level: level).states.filter {
        $0 != state
      }
      .map { (state: $0, likeness: step.signature.likeness(to: likeness.signature(from: state, to: $0))) }
      .filter { $0.likeness >= Self.likenessMinimum }.sorted { $0.likeness > $1.likeness }
      for (next, _) in ranked {
        let outcome = try goal.outcome(from: state, to: next, level: level + 1)
        if outcome == .forbidden { continue }
        run.states.append(next)
        run.actions.append(step.action)
        if outcome == .reached { return run }
        break
      }
    }
    return nil
  }

  /// Takes the steps at their own levels, in case an action reads `TLCGet("level")`.
  private func isConfirmed(_ run: TLCRun) throws(TLCError) -> Bool {
    for (i, action) in run.actions.enumerated() {
      let next = try space.successors(of: run.states[i], by: action, level: i + 1, isExact: true)
      guard next.states.contains(run.states[i + 1]) else { return false }
    }
    return true
  }
}
