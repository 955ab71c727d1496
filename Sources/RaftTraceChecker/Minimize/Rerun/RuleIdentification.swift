import RaftModel
import TraceFormat

/// Finds the rules that explain a trace: Raft or a known mutation, plus deviations.
///
/// Each step is executed from the state that the trace shows before it, so that one deviation does not cause others. Fields that
/// no line shows, such as `nextIndex`, follow the rules.
struct RuleIdentification {
  /// Rules, and how many steps of the trace they do not explain.
  struct Hypothesis {
    /// nil for Raft.
    var mutation: String?
    var rules: RerunRules
    /// The deviations, by the index of the step.
    var deviations: [Int: StepDeviation]
    var deviationCount: Int
    /// The learned deviations of the situations in which no step followed the rules.
    var cautious: [DeviationContext: StepDeviation] = [:]

    /// A copy with only the cautious deviations; nil if those are all of them.
    var withCaution: Hypothesis? {
      guard cautious.count < rules.learned.count else { return nil }
      var result = self
      result.rules.learned = cautious
      return result
    }

    /// The steps with their deviations.
    func steps(of schedule: Schedule) -> [ScheduledStep] {
      var steps = schedule.steps
      for place in steps.indices { steps[place].deviation = deviations[place] }
      return steps
    }
  }

  let schedule: Schedule
  /// The mutations that are tried.
  var mutations = MutationCatalogue.all
  /// The steps of the trace after those of the schedule, which may contradict a mutation that explains the schedule.
  var laterSteps: [ScheduledStep] = []

  /// Hypotheses, the best first: fewest deviations, then Raft, then the order of the catalogue.
  ///
  /// A mutation is left out if it would change a step in which the trace follows Raft: it is broader than the real fault.
  ///
  /// - Parameters:
  ///   - maximum: the most that are returned.
  ///   - goesOn: called periodically; false stops the search.
  func hypotheses(atMost maximum: Int, while shouldContinue: () -> Bool = { true }) -> [Hypothesis] {
    guard let raft = hypothesis(nil, Raft(options: schedule.options), limit: .max, while: shouldContinue)
    else {
      return []
    }
    var found = [raft]
    let laterRaft = laterDeviations(from: raft, while: shouldContinue)
    for type in mutations {
      var mutation: any Mutation = type.init()
      mutation.options = schedule.options
      let limit = limit(found, maximum)
      if let hypothesis = hypothesis(
        type.name, mutation, limit: limit, improving: raft, while: shouldContinue),
        laterDeviations(from: hypothesis, while: shouldContinue).isSubset(of: laterRaft)
      {
        insert(hypothesis, into: &found)
      }
      if found.count > maximum { found.removeLast() }
    }
    return found + (found.contains { $0.mutation == nil } ? [] : [raft])
  }

  /// The places of the later steps that the rules of a hypothesis do not explain.
  private func laterDeviations(from hypothesis: Hypothesis, while shouldContinue: () -> Bool) -> Set<Int> {
    guard !laterSteps.isEmpty else { return [] }
    var survey = DeviationSurvey(hypothesis.rules.model)
    for (number, step) in (schedule.steps + laterSteps).enumerated() {
      if number % Self.stride == 0, !shouldContinue() { break }
      survey.consider(step, at: number)
    }
    return Set(survey.deviations.keys.filter { $0 >= schedule.steps.count })
  }

  /// Inserts after equally good hypotheses, which keeps the catalogue's order.
  private func insert(_ hypothesis: Hypothesis, into found: inout [Hypothesis]) {
    let place = found.firstIndex { $0.deviationCount > hypothesis.deviationCount } ?? found.endIndex
    found.insert(hypothesis, at: place)
  }

  /// The most deviations that a further hypothesis may have: fewer than Raft and, once the list is full, fewer than its worst.
  private func limit(_ found: [Hypothesis], _ maximum: Int) -> Int {
    let ofRaft = found.first { $0.mutation == nil }.map { $0.deviationCount - 1 } ?? .max
    guard found.count >= maximum, let worst = found.last?.deviationCount else { return ofRaft }
    return min(ofRaft, worst - 1)
  }

  /// The number of steps between two calls of `shouldContinue`.
  private static let stride = 256

  /// - Returns: nil if the rules leave more than `limit` steps unexplained, if they fail on a step that `raft` explains, or
  ///   if the search was ended.
  private func hypothesis(
    _ mutation: String?, _ rules: any RaftRules, limit: Int, improving raft: Hypothesis? = nil,
    while shouldContinue: () -> Bool
  ) -> Hypothesis? {
    let model = RaftModel(rules: rules, bounds: Bounds(), initialState: schedule.initialState)
    var survey = DeviationSurvey(model)
    for (number, step) in schedule.steps.enumerated() {
      if number % Self.stride == 0, !shouldContinue() { return nil }
      survey.consider(step, at: number)
      if survey.deviationCount > limit { return nil }
      if let raft, raft.deviations[number] == nil, survey.deviations[number] != nil { return nil }
    }
    var rerunRules = RerunRules(model)
    rerunRules.learned = survey.learned
    return Hypothesis(
      mutation: mutation, rules: rerunRules, deviations: survey.deviations,
      deviationCount: survey.deviationCount, cautious: survey.cautious)
  }
}

/// Executes a schedule under some rules and records the deviations from them.
struct DeviationSurvey {
  private let model: RaftModel
  private let raft: RaftModel
  private var run: ShownRun
  private(set) var deviations: [Int: StepDeviation] = [:]
  private(set) var deviationCount = 0
  /// For each situation, the relations that fit all its deviating steps; nil if they have none in common.
  private var bySituation: [DeviationContext: StepDeviation?] = [:]
  /// Some of the steps of each situation in which the rules were followed.
  private var followed: [DeviationContext: [FollowedStep]] = [:]

  private static let followedMaximum = 8

  init(_ model: RaftModel) {
    self.model = model
    raft = RaftModel(
      rules: Raft(options: model.rules.options), bounds: Bounds(), initialState: model.initialState)
    run = ShownRun(model)
  }

  /// The deviation of each situation that also fits the steps in which the rules were followed.
  ///
  /// For example, a server that forgets its vote at a restart follows the rules if it had no vote.
  var learned: [DeviationContext: StepDeviation] {
    var learned: [DeviationContext: StepDeviation] = [:]
    for (context, deviation) in bySituation {
      learned[context] = deviation?.agreeing(with: followed[context] ?? [], by: model)
    }
    return learned
  }

  var cautious: [DeviationContext: StepDeviation] {
    bySituation.compactMapValues { $0 }.filter { followed[$0.key] == nil }
  }

  mutating func consider(_ step: ScheduledStep, at place: Int) {
    var step = step
    let outcome = run.outcome(of: step.action)
    step.deviation = StepDeviation(step, outcome, mayLag: mayLag(step, outcome))
    note(step, outcome)
    deviations[place] = step.deviation
    run.advance(step, outcome)
  }

  /// Whether a lagging commit index also lags under Raft's rules, and not only under a mutation that commits more.
  private func mayLag(_ step: ScheduledStep, _ outcome: RuleOutcome) -> Bool {
    guard let i = step.action.server, let shown = step.shown, shown.known.contains(.commitIndex),
      shown.state.commitIndex < outcome.after[i].commitIndex
        || shown.state.lastApplied < outcome.after[i].lastApplied
    else { return false }
    return run.outcome(of: step.action, by: raft).after[i].commitIndex
      == outcome.after[i].commitIndex
  }

  private mutating func note(_ step: ScheduledStep, _ outcome: RuleOutcome) {
    guard step.action.server != nil else { return }
    let context = outcome.context(of: step.action)
    guard let deviation = step.deviation else {
      // A step without a shown outcome is no evidence that the rules were followed.
      if step.shown != nil || step.sent != nil, followed[context]?.count ?? 0 < Self.followedMaximum {
        followed[context, default: []].append(FollowedStep(outcome: outcome, action: step.action))
      }
      if !outcome.isEnabled, step.shown != nil || !step.lines.isEmpty { deviationCount += 1 }
      return
    }
    deviationCount += 1
    if let known = bySituation[context] {
      bySituation[context] = .some(known?.common(with: deviation))
    } else {
      bySituation[context] = .some(deviation)
    }
  }
}
