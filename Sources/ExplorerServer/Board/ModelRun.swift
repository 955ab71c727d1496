import RaftModel

/// A run of a model: the steps of an address, executed.
struct ModelRun<Model: SteppableModel>: Sendable {
  typealias State = Model.System.State
  typealias Move = Model.System.Action

  let model: Model
  private(set) var names: [String] = []
  private(set) var steps: [(action: Move, after: State)] = []

  init(_ model: Model) { self.model = model }

  /// Executes named steps from the initial state.
  ///
  /// - Throws: which step cannot be taken, and why.
  init(_ model: Model, steps names: [String]) throws(WhiteboardError) {
    self.model = model
    for name in names {
      do {
        if let actions = model.actions(ofShortcut: name, in: lastState) {
          for action in actions { try append(action) }
        } else {
          try append(model.action(named: name, in: lastState))
        }
      } catch {
        throw WhiteboardError(
          "Step \(steps.count + 1), \(WhiteboardError.quote(name)), cannot be taken: \(error).")
      }
    }
  }

  var lastState: State { state(after: steps.count) }

  func state(after count: Int) -> State { count == 0 ? model.system.initialState : steps[count - 1].after }

  /// The run up to a position; nil means the end.
  func prefix(_ position: Int?) throws(WhiteboardError) -> ModelRun {
    guard let position else { return self }
    guard position <= steps.count else {
      throw WhiteboardError("There is no step \(position). The run has \(steps.count).")
    }
    var run = self
    run.names.removeLast(steps.count - position)
    run.steps.removeLast(steps.count - position)
    return run
  }

  mutating func append(_ action: Move) throws(WhiteboardError) {
    let offered = model.namedActions(in: lastState, verb: model.verb(of: action))
    guard let named = offered.first(where: { $0.action == action }) else {
      // A message that is not in flight has no name, and the model says so.
      throw WhiteboardError(model.obstacle(to: action, in: lastState) ?? "the model offers no such step here")
    }
    try append(named)
  }

  private mutating func append(_ named: NamedAction<Move>) throws(WhiteboardError) {
    guard steps.count < BoardAddress.stepMaximum else {
      throw WhiteboardError("a run has at most \(BoardAddress.stepMaximum) steps")
    }
    steps.append((named.action, try model.take(named.action, in: lastState)))
    names.append(named.name)
  }

  /// What the model's invariants say of the whole run, in the order of its properties.
  var statuses: [InvariantStatus] {
    var statuses = model.system.properties.map { InvariantStatus(summary: $0) }
    let all = Array(statuses.indices)
    for (k, step) in steps.enumerated() {
      model.system.judge(all, before: state(after: k), step.action, after: step.after) { place, judgement in
        statuses[place].record(judgement, step: k + 1)
      }
    }
    return statuses
  }
}

/// The status of one property after some steps.
struct InvariantStatus {
  let summary: PropertySummary
  /// Whether any step could have violated the property.
  private(set) var isTested = false
  /// The first step that violates it, counted from 1.
  private(set) var violation: (step: Int, reason: String)?

  /// The five guarantees of Figure 3 of the paper.
  static let guarantees = [
    "ElectionSafety", "LeaderAppendOnly", "LogMatching", "LeaderCompleteness", "StateMachineSafety",
  ]

  /// The properties that require a server to have an entry that was committed earlier.
  static let aboutCommittedEntries = [
    "LeaderCompleteness", "StateMachineSafety", "CommittedNeverOverwritten", "QuorumLog",
  ]

  init(summary: PropertySummary) { self.summary = summary }

  var isGuarantee: Bool { Self.guarantees.contains(summary.name) }

  fileprivate mutating func record(_ judgement: Judgement, step: Int) {
    if judgement != .notConcerned { isTested = true }
    if violation == nil, case .violated(let reason) = judgement { violation = (step, reason) }
  }
}
