package import RaftExploration
package import TraceFormat

/// A behavior of a specification that fails as a counterexample does, in as few steps as were found.
package struct TLCShortening {
  /// The behavior as TLC prints it.
  package private(set) var text: String
  package private(set) var failure: CheckedBehavior.Failure
  /// False if the search was stopped before TLC had followed the counterexample, which is then the result.
  package private(set) var isConfirmed = false
  /// Whether the result had to keep a wrong step.
  package private(set) var keepsWrongStep = false
  package private(set) var isOneMinimal = false
  package private(set) var candidates = 0
  /// The error that ended the search early.
  package private(set) var error: TLCError?
  /// Why the actions or the failing conjunct could not be found.
  package private(set) var shortfall: String?

  /// The time for explaining a result after the search was stopped.
  private static let grace = Duration.seconds(5)

  /// Shortens a counterexample until nothing shorter is found, or `progress` returns false.
  ///
  /// - Parameters:
  ///   - states: the printed states of `behavior`.
  ///   - options: how candidates are read to find their wrong step.
  package init(
    _ states: [SpecState], of behavior: CheckedBehavior, in model: TLCModel, options: ReadingOptions,
    progress: @escaping (MinimizationProgress) -> Bool
  ) throws(TLCError) {
    if behavior.ending != .finite || behavior.failure?.kind == .temporalProperty {
      throw .unsupported(failure: "a temporal property")
    }
    for (i, state) in states.enumerated() where state.number ?? i + 1 > i + 1 {
      throw .gap(beforeState: state.number ?? 0)
    }
    failure = behavior.failure ?? .init(.invariant)
    text = ""
    do throws(TLCError) {
      try search(states, behavior.failure, model, options, progress)
    } catch .stopped where behavior.failure != nil && states.allSatisfy({ $0.printedText != nil }) {
      text = failure.text(of: states.map { ($0.label, $0.printedText ?? "") })
    }
  }

  private mutating func search(
    _ states: [SpecState], _ printed: CheckedBehavior.Failure?, _ model: TLCModel, _ options: ReadingOptions,
    _ progress: @escaping (MinimizationProgress) -> Bool
  ) throws(TLCError) {
    var latest = MinimizationProgress(pass: "loading the model", size: states.count - 1, oracleCalls: 0)
    let space = try TLCStateSpace(model) { progress(latest.waiting) }
    var matching = TLCMatching(states, in: space)
    let goal = try Self.goal(of: try matching.runs(), printed, space)
    func wrongStep(of run: TLCRun) -> [String]? {
      Self.wrongStep(in: run.text(failing: goal.failure, in: space), options)
    }
    let wanted = wrongStep(of: goal.run)
    let reduction = TLCReduction(goal, in: space) { wanted == nil || wrongStep(of: $0) == wanted }
    reduction.run {
      latest = $0
      return progress($0)
    }
    let deadline = ContinuousClock.now + Self.grace
    space.process.mayContinue = { .now < deadline || progress(latest.waiting) }
    let explanation = TLCExplanation(reduction.best, failing: goal.failure.name, in: space)
    failure = (try? goal.exception?.raised(at: reduction.best.end)) ?? goal.failure
    failure.conjunct = explanation.conjunct
    shortfall = explanation.shortfall
    text = reduction.best.text(failing: failure, steps: explanation.labels, in: space)
    isConfirmed = true
    keepsWrongStep = wanted != nil
    isOneMinimal = reduction.isOneMinimal
    candidates = reduction.calls
    error = reduction.error == .stopped ? nil : reduction.error
  }

  /// The goal of the first run that fails as printed.
  private static func goal(of runs: [TLCRun], _ printed: CheckedBehavior.Failure?, _ space: TLCStateSpace)
    throws(TLCError) -> TLCGoal
  {
    for run in runs.dropLast() {
      if let goal = try? TLCGoal(run, printed: printed, in: space) { return goal }
    }
    return try TLCGoal(runs[runs.count - 1], printed: printed, in: space)
  }

  /// The rule and the action of the step that `check` blames.
  private static func wrongStep(in text: String, _ options: ReadingOptions) -> [String]? {
    let symbols = TraceSymbols()
    let source = ByteSource(bytes: Array(text.utf8), name: "candidate")
    guard var input = try? TraceInput(sources: [source], options: options, symbols: symbols) else {
      return nil
    }
    let trace = RecordedTrace.read(&input).whole
    guard let run = Counterexample(trace, report: trace.check(symbols: symbols), symbols: symbols),
      !run.fault.finding.onlyShowsFault, run.fault.explainsFailure
    else { return nil }
    let action = run.behavior.states.first { $0.number == run.wrongState }?.action
    return [run.fault.finding.name, action?.name ?? ""]
  }
}

extension SpecState {
  fileprivate var label: String {
    guard let action = definition, number != 1 else { return "<Initial predicate>" }
    let arguments = action.arguments.isEmpty ? "" : "(\(action.arguments.joined(separator: ",")))"
    return "<\(action.name)\(arguments)>"
  }
}
