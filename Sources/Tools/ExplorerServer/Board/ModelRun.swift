import RaftModel

/// A run of a model: the steps of an address, executed.
struct ModelRun<Model: SteppableModel>: Sendable {
  typealias State = Model.System.State
  typealias Move = Model.System.Action

  struct Step: Sendable {
    /// Nil if the step changes only the faults.
    var action: Move?
    /// Nil if the step leaves the faults unchanged.
    var change: Faults.Change?
    var after: State
    /// The faults after the step.
    var faults: Faults
  }

  let model: Model
  private(set) var names: [String] = []
  private(set) var steps: [Step] = []

  init(_ model: Model) { self.model = model }

  /// Executes named steps from the initial state.
  ///
  /// - Throws: which step cannot be taken, and why.
  init(_ model: Model, steps names: [String]) throws(WhiteboardError) {
    self.model = model
    for name in names {
      do {
        if let change = faults.changes.first(where: { $0.name == name }) {
          try append(change)
        } else if let actions = model.actions(ofShortcut: name, in: lastState, faults) {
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

  var faults: Faults { faults(after: steps.count) }

  func faults(after count: Int) -> Faults {
    count == 0 ? Faults(servers: model.faultableServers) : steps[count - 1].faults
  }

  /// The model's actions so far.
  var actions: [Move] { steps.compactMap(\.action) }

  /// The name of the step that Play takes next; nil if nothing can happen by itself.
  ///
  /// Of equally urgent actions it takes the one that has waited longest, so that no server starves.
  var automaticStep: String? {
    guard steps.count < BoardAddress.stepMaximum else { return nil }
    let past = actions
    let offered = model.namedActions(in: lastState)
    for group in model.urgencies(in: lastState, faults, after: past) {
      let enabled = group.compactMap { action in offered.first { $0.action == action } }.filter {
        model.obstacle(to: $0.action, in: lastState, faults) == nil
      }
      let next = enabled.min { past.lastIndex(of: $0.action) ?? -1 < past.lastIndex(of: $1.action) ?? -1 }
      if let next { return next.name }
    }
    return nil
  }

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
      // An action is not offered if, for example, its message is not in flight; the model gives the reason.
      throw WhiteboardError(
        model.obstacle(to: action, in: lastState, faults) ?? "the model offers no such step here")
    }
    try append(named)
  }

  mutating func append(_ change: Faults.Change) throws(WhiteboardError) {
    if let obstacle = faults.obstacle(to: change) { throw WhiteboardError(obstacle) }
    var step = Step(
      action: model.action(of: change), change: change, after: lastState, faults: faults.applying(change))
    if let action = step.action { step.after = try model.take(action, in: lastState) }
    try append(step, named: change.name)
  }

  private mutating func append(_ named: NamedAction<Move>) throws(WhiteboardError) {
    if let obstacle = model.obstacle(to: named.action, faults) { throw WhiteboardError(obstacle) }
    let after = try model.take(named.action, in: lastState)
    try append(Step(action: named.action, after: after, faults: faults), named: named.name)
  }

  private mutating func append(_ step: Step, named name: String) throws(WhiteboardError) {
    guard steps.count < BoardAddress.stepMaximum else {
      throw WhiteboardError("a run has at most \(BoardAddress.stepMaximum) steps")
    }
    steps.append(step)
    names.append(name)
  }

  /// What the model's invariants say of the whole run, in the order of its properties.
  var statuses: [InvariantStatus] {
    var statuses = model.system.properties.map { InvariantStatus(summary: $0) }
    let all = Array(statuses.indices)
    for (k, step) in steps.enumerated() {
      guard let action = step.action else { continue }
      model.system.judge(all, before: state(after: k), action, after: step.after) { place, judgement in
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
