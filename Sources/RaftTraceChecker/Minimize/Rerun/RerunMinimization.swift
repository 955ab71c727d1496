import RaftExploration
import RaftModel
import TraceFormat

/// Searches for the shortest run that leads to the same violation through the same faults as a schedule.
struct RerunMinimization {
  struct Outcome {
    var hypothesis: RuleIdentification.Hypothesis
    /// Other mutations that explain the schedule equally well.
    var alternatives: [String] = []
    var problem: RerunProblem
    var executed: [Rerun.Executed]

    var steps: [ScheduledStep] { executed.map(\.wanted) }
  }

  let schedule: Schedule
  let symbols: TraceSymbols
  let target: ViolationTarget
  /// The properties and requirements that a run must not violate.
  let keptRules: KeptRules
  let progress: (MinimizationProgress) -> Bool
  /// The damage that a run must show too.
  var damage: ViolationTarget?
  /// The mutations that may explain the schedule.
  var mutations = MutationCatalogue.all
  /// The number of candidates that were checked.
  var oracleCalls = 0
  /// Whether the caller has ended the search.
  private(set) var isStopped = false
  /// Whether the logs were condensed to fit into the model.
  var isCondensed = false
  /// How the faulty line of the trace departs from Raft; nil if the replay does not reject that line.
  var shape: RefutationShape?
  /// Whether the trace shows the messages that servers receive.
  var comparesMessages = true
  var acceptance = Acceptance()
  /// How many more reductions may start from a run that violates more than the trace does.
  private var detoursLeft = 3

  init(
    _ schedule: Schedule, symbols: TraceSymbols, target: ViolationTarget, keptRules: KeptRules,
    progress: @escaping (MinimizationProgress) -> Bool
  ) {
    self.schedule = schedule
    self.symbols = symbols
    self.target = target
    self.keptRules = keptRules
    self.progress = progress
  }

  /// The most hypotheses under which the untouched schedule is executed.
  private static let hypothesisMaximum = 12
  /// The most steps after the violation that a mutation is compared with.
  private static let laterStepMaximum = 2_000

  /// - Parameters:
  ///   - steps: the first steps of the schedule, or all of them.
  ///   - faults: the departures from Raft that a run may repeat.
  /// - Returns: nil if no run was found that shows the violation and only what the trace shows.
  mutating func run(_ steps: [ScheduledStep], repeating faults: ObservedFaults) -> Outcome? {
    // Condensed logs are accurate only up to the violation.
    let laterSteps = isCondensed ? [] : schedule.steps.dropFirst(steps.count).prefix(Self.laterStepMaximum)
    var schedule = schedule
    schedule.steps = steps
    let identification = RuleIdentification(
      schedule: schedule, mutations: mutations, laterSteps: Array(laterSteps))
    var found = identification.hypotheses(atMost: Self.hypothesisMaximum) { shouldContinue(steps.count) }
    for place in found.indices { found[place].rules.observedFaults = faults }
    for thinning in isCondensed ? [.none] : ScheduleThinning.allCases {
      for hypothesis in found + found.compactMap(\.withCaution) where !isStopped {
        let whole = thinning.applied(to: hypothesis.steps(of: schedule))
        guard let reduced = reduced(whole, hypothesis) else { continue }
        var outcome = withoutNeedlessMutation(reduced, found)
        guard let mutation = outcome.hypothesis.mutation else { return outcome }
        outcome.alternatives = found.filter { $0.deviationCount == hypothesis.deviationCount }
          .compactMap(\.mutation).filter { $0 != mutation }
        return outcome
      }
    }
    return nil
  }

  /// Executes the result without each of its steps.
  mutating func minimality(of outcome: Outcome) -> Minimality {
    minimality(of: outcome.steps, outcome.problem)
  }

  /// Executes the whole schedule without each of its steps.
  mutating func minimalityOfSchedule(by hypothesis: RuleIdentification.Hypothesis) -> Minimality {
    let problem = problem(for: hypothesis)
    guard let steps = attempt(problem, hypothesis.steps(of: schedule)), steps.count == schedule.steps.count
    else { return .unverified }
    return minimality(of: steps, problem)
  }

  private mutating func minimality(of steps: [ScheduledStep], _ problem: RerunProblem) -> Minimality {
    Minimality(of: steps, problem) {
      guard !isStopped, shouldContinue(steps.count, pass: "verification") else { return false }
      oracleCalls += 1
      return true
    }
  }

  private func problem(for hypothesis: RuleIdentification.Hypothesis) -> RerunProblem {
    RerunProblem(
      rerun: Rerun(
        rules: hypothesis.rules, initialState: schedule.initialState,
        servers: Array(schedule.initialState.allServers), goesBack: schedule.refusalsHint),
      symbols: symbols, target: target, damage: damage, shape: shape, comparesMessages: comparesMessages,
      keptRules: keptRules, acceptance: acceptance)
  }

  /// The shortest run found under one hypothesis.
  private mutating func reduced(
    _ steps: [ScheduledStep], _ hypothesis: RuleIdentification.Hypothesis
  ) -> Outcome? {
    let problem = problem(for: hypothesis)
    guard let start = attempt(problem, steps) else {
      // The full run may show the target along with a new violation that a shorter run no longer has.
      guard problem.refusals.count > 0, detoursLeft > 0 else { return nil }
      detoursLeft -= 1
      return detour(steps, problem, hypothesis)
    }
    guard let direct = minimize(start, problem, hypothesis) else { return nil }
    guard problem.refusals.count > 0, let other = detour(direct.steps, direct.problem, hypothesis) else {
      return direct
    }
    return other.executed.count < direct.executed.count ? other : direct
  }

  /// Reduces through runs that may violate more than the trace does, and keeps the result only if it does not.
  private mutating func detour(
    _ steps: [ScheduledStep], _ problem: RerunProblem, _ hypothesis: RuleIdentification.Hypothesis
  ) -> Outcome? {
    var lenient = problem
    lenient.keptRules = nil
    guard !isStopped, var shorter = minimize(steps, lenient, hypothesis) else { return nil }
    shorter.problem.keptRules = keptRules
    guard let executed = shorter.problem.execute(shorter.steps) else { return nil }
    shorter.executed = executed
    return shorter
  }

  private mutating func shouldContinue(_ size: Int, pass: StaticString = "rules") -> Bool {
    if !progress(MinimizationProgress(pass: pass, size: size, oracleCalls: oracleCalls)) {
      isStopped = true
    }
    return !isStopped
  }

  private mutating func attempt(_ problem: RerunProblem, _ steps: [ScheduledStep]) -> [ScheduledStep]? {
    guard !isStopped, shouldContinue(steps.count) else { return nil }
    oracleCalls += 1
    return problem.attempt(steps)
  }

  private mutating func minimize(
    _ start: [ScheduledStep], _ problem: RerunProblem, _ hypothesis: RuleIdentification.Hypothesis
  ) -> Outcome? {
    var problem = problem
    var steps = reduce(start, problem, hypothesis)
    while !isStopped, let smaller = simplerBeginning(steps, problem) {
      problem = smaller.problem
      steps = reduce(smaller.steps, problem, hypothesis)
    }
    return problem.execute(steps).map { Outcome(hypothesis: hypothesis, problem: problem, executed: $0) }
  }

  /// The same run under Raft's rules, if the deviations alone explain what the mutation did.
  private mutating func withoutNeedlessMutation(
    _ outcome: Outcome, _ hypotheses: [RuleIdentification.Hypothesis]
  ) -> Outcome {
    guard outcome.hypothesis.mutation != nil, outcome.hypothesis.deviationCount > 0,
      let raft = hypotheses.first(where: { $0.mutation == nil })
    else { return outcome }
    var plain = outcome.problem
    plain.rerun.rules = raft.rules
    guard let steps = attempt(plain, outcome.steps) else { return outcome }
    return minimize(steps, plain, raft) ?? outcome
  }

  private mutating func reduce(
    _ steps: [ScheduledStep], _ problem: RerunProblem, _ hypothesis: RuleIdentification.Hypothesis
  ) -> [ScheduledStep] {
    let earlier = oracleCalls
    let progress = progress
    var hasStopped = false
    var reduction = ScheduleReduction(problem, start: steps) { now in
      var now = now
      now.oracleCalls += earlier
      let shouldContinue = progress(now)
      if !shouldContinue { hasStopped = true }
      return shouldContinue
    }
    if hypothesis.deviationCount == 0, case .property(let property, _) = damage ?? target {
      reduction.shorterSearch = ShorterSearch(
        problem.rerun.rules.model.beginning(with: problem.rerun.initialState), invariant: property.name)
    }
    let outcome = reduction.run()
    isStopped = hasStopped
    guard let outcome else { return steps }
    oracleCalls += outcome.calls
    return outcome.steps
  }

  /// The run from a simpler initial state: with fewer servers, or with empty logs.
  private mutating func simplerBeginning(
    _ steps: [ScheduledStep], _ problem: RerunProblem
  ) -> (steps: [ScheduledStep], problem: RerunProblem)? {
    for beginning in SimplerBeginnings(of: problem.rerun).all {
      var simpler = problem
      simpler.rerun = beginning
      if let steps = attempt(simpler, steps) { return (steps, simpler) }
    }
    return nil
  }
}

extension RaftModel {
  /// The same model with another initial state.
  func beginning(with state: ClusterState) -> RaftModel {
    var model = RaftModel(rules: rules, bounds: bounds, initialState: state)
    model.invariants = invariants
    return model
  }
}

/// Removes commands from a schedule whose logs exceed the model's capacity.
enum ScheduleThinning: CaseIterable {
  case none
  case everySecondCommand
  case oneCommandInEight
  case noCommands

  func applied(to steps: [ScheduledStep]) -> [ScheduledStep] {
    var count = 0
    return steps.filter { step in
      guard case .clientAppend = step.action else { return true }
      count += 1
      return keepsCommand(count)
    }
  }

  /// Whether the command of this number is kept, counted from 1.
  private func keepsCommand(_ number: Int) -> Bool {
    switch self {
    case .none: true
    case .everySecondCommand: number % 2 == 1
    case .oneCommandInEight: number % 8 == 1
    case .noCommands: false
    }
  }
}
