import TraceFormat

/// What a shorter behavior must share with the original: its failure, and the absence of any other.
struct TLCGoal {
  let failure: CheckedBehavior.Failure
  /// The original, up to the first state in which the property fails.
  let run: TLCRun
  let exception: TLCException?
  private let space: TLCStateSpace
  /// The other properties that fail in the original, which TLC may have been run without.
  private var tolerated: Set<String> = []
  /// TLC checks a state that a constraint excludes, but does not go on from it.
  private var mayEndExcluded = false

  /// How a run goes on after a step.
  enum Outcome { case continues, reached, forbidden }

  /// - Parameter printed: the failure that TLC printed; nil for a form that lacks it.
  init(_ original: TLCRun, printed: CheckedBehavior.Failure?, in space: TLCStateSpace) throws(TLCError) {
    self.space = space
    var evaluations: [TLCStateSpace.Evaluation] = []
    for (i, state) in original.states.enumerated() {
      evaluations.append(
        try space.evaluate(from: i > 0 ? original.states[i - 1] : nil, to: state, level: i + 1))
    }
    let violated = evaluations[original.actions.count].violated
    let mayBeException = printed?.isException ?? violated.isEmpty
    exception = mayBeException ? try TLCException(endOf: original, like: printed, in: space) : nil
    let errors = evaluations.dropLast(exception == nil ? 0 : 1).compactMap(\.error)
    if let error = errors.first { throw .invalidModel(output: error) }
    if let exception {
      failure = exception.failure
    } else {
      failure = try Self.failure(printed, violated: violated, original, space)
    }
    let name = exception == nil ? failure.name : nil
    let end = evaluations.firstIndex { $0.violated.contains { $0 == name } } ?? original.actions.count
    if let place = evaluations[..<end].firstIndex(where: \.isExcluded) { throw .excluded(state: place + 1) }
    run = TLCRun(states: Array(original.states[...end]), actions: Array(original.actions[..<end]))
    tolerated = Set(evaluations[...end].flatMap(\.violated))
    mayEndExcluded = evaluations[end].isExcluded
  }

  /// The outcome of a step into the state of that number.
  func outcome(from previous: Int, to state: Int, level: Int) throws(TLCError) -> Outcome {
    let found = try space.evaluate(from: previous, to: state, level: level)
    let raises = try exception?.raised(at: (previous, state, level)) != nil
    let isDefined = found.error == nil || raises && failure.action == nil
    guard isDefined, tolerated.isSuperset(of: found.violated) else { return .forbidden }
    if raises || exception == nil && found.violated.contains(where: { $0 == failure.name }) {
      return found.isExcluded && !mayEndExcluded ? .forbidden : .reached
    }
    if found.isExcluded { return .forbidden }
    guard failure.kind == .deadlock else { return .continues }
    return try space.isDeadlock(state, level: level) ? .reached : .continues
  }

  private static func failure(
    _ printed: CheckedBehavior.Failure?, violated: [String], _ original: TLCRun, _ space: TLCStateSpace
  ) throws(TLCError) -> CheckedBehavior.Failure {
    let last = original.states[original.actions.count]
    let number = original.states.count
    if printed?.isException == true { throw .noException(state: number) }
    if let printed, let name = printed.name {
      guard space.properties.contains(name) else { throw .notConfigured(property: name) }
      guard violated.contains(name) else { throw .holds(property: name, state: number) }
      return printed
    }
    if printed?.kind != .deadlock, let name = violated.first {
      // An invariant fails whichever step leads to the state.
      let isInvariant = try space.evaluate(from: nil, to: last, level: number).violated.contains(name)
      return .init(isInvariant ? .invariant : .actionProperty, name: name)
    }
    if (printed?.kind).mayEqual(.deadlock), try space.isDeadlock(last, level: number) {
      return .init(.deadlock)
    }
    throw printed?.kind == .deadlock
      ? .holds(property: "freedom from deadlock", state: number) : .notConfigured(property: nil)
  }
}

extension TLCStateSpace {
  fileprivate func isDeadlock(_ state: Int, level: Int) throws(TLCError) -> Bool {
    for action in labels.indices {
      let next = try successors(of: state, by: action, level: level)
      if !next.states.isEmpty || next.error != nil { return false }
    }
    return true
  }
}
