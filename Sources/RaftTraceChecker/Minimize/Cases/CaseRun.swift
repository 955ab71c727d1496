import RaftModel
import TraceFormat

/// Runs a failing case in the model, once for each completion of what the trace does not show.
struct CaseRun {
  private let scale: CaseScale
  private let states: [ServerState]

  /// Nil if the case does not fit the model.
  init?(_ given: GivenState, _ inputs: [CaseInput], _ effects: [ActualEffect]) {
    guard !effects.isEmpty, let scale = CaseScale(given, inputs, effects) else { return nil }
    self.scale = scale
    states = GivenCompletions(given: given, messages: inputs.flatMap(\.messages), scale: scale).all
  }

  /// The distinct outcomes; none if the model has no handler for an input.
  func outcomes(of inputs: [CaseInput], under rules: (ModelOptions) -> any RaftRules) -> [HandlerOutcome] {
    let model = RaftModel(rules: rules(HandlerRun.options(for: inputs)), serverCount: ServerSet.capacity)
    var outcomes: [HandlerOutcome] = []
    for state in states {
      for filling in MessageCompletion.Filling.allCases {
        var run = HandlerRun(model, from: state, scale, filling)
        do {
          for input in inputs { try run.handle(input) }
          outcomes.append(run.outcome)
        } catch {
          if error == .noHandler { return [] }
        }
      }
    }
    return outcomes.uniqued
  }
}
