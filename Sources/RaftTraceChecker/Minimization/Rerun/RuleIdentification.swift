import RaftModel
import TraceFormat

/// Finds the rules that explain a trace: those of Raft or of a known mutation, and what deviates from them.
///
/// Every step is executed from the state that the trace shows in front of it, so that one deviation does not bring about
/// others. What no line shows, as `nextIndex`, is as the rules have it.
struct RuleIdentification {
  /// Rules, and how many steps of the trace they do not explain.
  struct Hypothesis {
    /// nil for Raft.
    var mutation: String?
    var rules: RerunRules
    /// What deviates, by the place of the step.
    var deviations: [Int: StepDeviation]
    var deviationCount: Int
    /// What is learned if every step speaks against it that the rules explain, also where it would make no difference.
    var cautious: [DeviationContext: StepDeviation] = [:]

    /// The same with less that is learned; nil where that is no less.
    var withCaution: Hypothesis? {
      guard cautious.count < rules.learned.count else { return nil }
      var result = self
      result.rules.learned = cautious
      return result
    }

    /// The steps, each with what deviates in it.
    func steps(of schedule: Schedule) -> [ScheduledStep] {
      var steps = schedule.steps
      for place in steps.indices { steps[place].deviation = deviations[place] }
      return steps
    }
  }

  let schedule: Schedule
  /// Those that are tried.
  var mutations = MutationCatalogue.all
  /// The steps of the trace after those of the schedule, which may contradict a mutation that explains the schedule.
  var laterSteps: [ScheduledStep] = []

  /// Hypotheses, the best first: fewest deviations, then Raft, then the order of the catalogue.
  ///
  /// A mutation is left out if it would change a step in which the trace follows Raft: it is broader than the real fault.
  ///
  /// - Parameters:
  ///   - maximum: the most that are returned.
  ///   - goesOn: asked again and again; after a no nothing more is looked for.
  func hypotheses(atMost maximum: Int, while goesOn: () -> Bool = { true }) -> [Hypothesis] {
    guard let raft = hypothesis(nil, Raft(options: schedule.options), limit: .max, while: goesOn) else {
      return []
    }
    var found = [raft]
    let laterRaft = laterDeviations(from: raft, while: goesOn)
    for type in mutations {
      var mutation: any Mutation = type.init()
      mutation.options = schedule.options
      let limit = limit(found, maximum)
      if let hypothesis = hypothesis(type.name, mutation, limit: limit, improving: raft, while: goesOn),
        laterDeviations(from: hypothesis, while: goesOn).isSubset(of: laterRaft)
      {
        insert(hypothesis, into: &found)
      }
      if found.count > maximum { found.removeLast() }
    }
    return found + (found.contains { $0.mutation == nil } ? [] : [raft])
  }

  /// The places of the later steps that the rules of a hypothesis do not explain.
  private func laterDeviations(from hypothesis: Hypothesis, while goesOn: () -> Bool) -> Set<Int> {
    guard !laterSteps.isEmpty else { return [] }
    var survey = DeviationSurvey(hypothesis.rules.model)
    for (number, step) in (schedule.steps + laterSteps).enumerated() {
      if number % Self.stride == 0, !goesOn() { break }
      survey.consider(step, at: number)
    }
    return Set(survey.deviations.keys.filter { $0 >= schedule.steps.count })
  }

  /// Behind those that are as good: the catalogue's order is kept.
  private func insert(_ hypothesis: Hypothesis, into found: inout [Hypothesis]) {
    let place = found.firstIndex { $0.deviationCount > hypothesis.deviationCount } ?? found.endIndex
    found.insert(hypothesis, at: place)
  }

  /// How many deviations a further hypothesis may have: fewer than Raft, or it explains nothing; where enough are found, fewer
  /// than the worst of them.
  private func limit(_ found: [Hypothesis], _ maximum: Int) -> Int {
    let ofRaft = found.first { $0.mutation == nil }.map { $0.deviationCount - 1 } ?? .max
    guard found.count >= maximum, let worst = found.last?.deviationCount else { return ofRaft }
    return min(ofRaft, worst - 1)
  }

  /// How many steps are considered between two questions whether to go on.
  private static let stride = 256

  /// - Returns: nil if the rules leave more than `limit` steps unexplained, if they fail on a step that `raft` explains, or
  ///   if the search was ended.
  private func hypothesis(
    _ mutation: String?, _ rules: any RaftRules, limit: Int, improving raft: Hypothesis? = nil,
    while goesOn: () -> Bool
  ) -> Hypothesis? {
    let model = RaftModel(rules: rules, bounds: Bounds(), initialState: schedule.initialState)
    var survey = DeviationSurvey(model)
    for (number, step) in schedule.steps.enumerated() {
      if number % Self.stride == 0, !goesOn() { return nil }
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

/// Goes through a schedule by some rules and notes what deviates from them.
struct DeviationSurvey {
  private let model: RaftModel
  private let raft: RaftModel
  private var run: ShownRun
  private(set) var deviations: [Int: StepDeviation] = [:]
  private(set) var deviationCount = 0
  /// What fits all deviations in a situation; nil where nothing does.
  private var bySituation: [DeviationContext: StepDeviation?] = [:]
  /// Some of the steps of each situation in which the rules were followed.
  private var followed: [DeviationContext: [FollowedStep]] = [:]

  /// So many of them are kept.
  private static let followedMaximum = 8

  init(_ model: RaftModel) {
    self.model = model
    raft = RaftModel(
      rules: Raft(options: model.rules.options), bounds: Bounds(), initialState: model.initialState)
    run = ShownRun(model)
  }

  /// What the implementation does in a situation: what deviates in some steps, and comes to the same as the rules in others.
  ///
  /// A server that forgets its vote when it restarts is not seen to where it had none.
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

  /// Whether a server that is behind with committing is so by the rules of Raft, and not only by those that let it commit more.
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
      // What is not shown was not seen to follow the rules.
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
