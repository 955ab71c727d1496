import RaftExploration
import TraceFormat

/// Selects printed states whose check names the same wrong step as that of the whole behavior.
struct BehaviorExcerpt: ReductionProblem {
  @Indirect private var original: Counterexample
  /// Nil if any violation from the wrong step on will do.
  private let target: ViolationTarget?
  private let symbols: TraceSymbols
  /// The states that every excerpt has: the first, those that tell the story, and the one before the wrong step.
  private let required: Set<Int>
  private let dependencies: [Int]

  /// Of more dependencies than this, an excerpt keeps only those that the check needs.
  static let fewSteps = 20

  init(_ original: Counterexample, target: ViolationTarget?, _ symbols: TraceSymbols) {
    self.original = original
    self.target = target
    self.symbols = symbols
    let story = original.story
    let evidence = original.behavior.evidence(for: original.fault.finding)
    let wrong = original.wrongState
    dependencies = story.dependencies
    required = Set(
      original.behavior.states.prefix(1).map(\.number) + story.keyStates + evidence + [wrong - 1, wrong])
  }

  /// The excerpt, or nil if none was found, and the number of candidates.
  func run(progress: @escaping (MinimizationProgress) -> Bool) -> (result: Counterexample?, calls: Int) {
    var numbers = dependencies.filter { !required.contains($0) }
    if let result = excerpt(numbers) {
      if result.behavior.states.count - 1 <= Self.fewSteps { return (result, 1) }
    } else {
      numbers = original.behavior.states.map(\.number).filter { !required.contains($0) }
    }
    if let result = excerpt([]) { return (result, 2) }
    guard var reduction = Reduction(self, start: numbers, progress: progress) else { return (nil, 3) }
    reduction.pass = "excerpt"
    ChunkReduction.reduce(&reduction)
    return (excerpt(reduction.current), reduction.callCount + 2)
  }

  func attempt(_ candidate: [Int]) -> [Int]? { excerpt(candidate) == nil ? nil : candidate }

  /// The events still claim to be complete only if the proof rests on something that did not happen.
  private func excerpt(_ numbers: [Int]) -> Counterexample? {
    let kept = required.union(numbers)
    let states = original.behavior.states.filter { kept.contains($0.number) }
    for claims: TraceClaims in [[.isComplete, .showsMessages], []] {
      if let result = original.replacing(states: states, origin: .excerpt, withdrawing: claims, symbols),
        result.hasWrongStep(of: original),
        (target ?? result.target)?.isShown(by: result.report) == true,
        !claims.isEmpty || original.confirms(result),
        KeptRules(original.report).areKept(in: result.report)
      {
        return result
      }
    }
    return nil
  }
}

extension Counterexample {
  /// Whether an excerpt blames only steps that the whole behavior blames, and none for what the excerpt omits.
  fileprivate func confirms(_ excerpt: Counterexample) -> Bool {
    ViolationTarget.all(of: excerpt.report).allSatisfy { excerpt.ends(of: $0).isSubset(of: ends(of: $0)) }
  }

  fileprivate func hasWrongStep(of other: Counterexample) -> Bool {
    guard wrongState == other.wrongState, fault.step.server == other.fault.step.server else { return false }
    // Without the replay, the step may be blamed under another name; a count of servers must not change.
    guard let own = fault.recorded?.values else { return true }
    guard let original = other.fault.recorded?.values else { return fault.rule == other.fault.rule }
    return own == original
  }
}
