import TraceFormat

/// A failed assertion or an evaluation error, which a shorter run must raise in the same place and for the same reason.
struct TLCException {
  private(set) var failure: CheckedBehavior.Failure
  /// The actions with the definition that raises it; none if it arises in a property or a constraint.
  private var actions: [Int] = []
  private let space: TLCStateSpace

  /// Nil if nothing raises an exception at the end of the run.
  init?(endOf run: TLCRun, like printed: CheckedBehavior.Failure?, in space: TLCStateSpace) throws(TLCError) {
    self.space = space
    var raised = [try Self.raised(in: run.end, space)].compactMap(\.self)
    for action in space.labels.indices {
      if let failure = try Self.raised(by: action, after: run.end, space) { raised.append(failure) }
    }
    // Another version of TLC may word an error differently, but not an assertion.
    let sameKind = raised.first {
      printed == nil || $0.kind == .error && printed?.kind == .error && $0.name == printed?.name
    }
    guard let found = raised.first(where: { $0.reason == printed?.reason }) ?? sameKind else { return nil }
    failure = found
    actions = space.labels.indices.filter {
      let action = BehaviorState.Action(label: space.labels[$0].dropFirst())
      return action.name == found.action?.name && action.line == found.action?.line
    }
  }

  /// The exception as a run raises it at its end; nil if it does not.
  func raised(at end: TLCRun.End) throws(TLCError) -> CheckedBehavior.Failure? {
    var found = actions.isEmpty ? try Self.raised(in: end, space) : nil
    for action in actions where found?.reason != failure.reason {
      found = try Self.raised(by: action, after: end, space)
    }
    return found?.reason == failure.reason ? found : nil
  }

  private static func raised(in end: TLCRun.End, _ space: TLCStateSpace) throws(TLCError) -> CheckedBehavior
    .Failure?
  {
    let found = try space.evaluate(from: end.previous, to: end.state, level: end.level)
    return found.error.map { TLCErrorText.failure($0, in: found.undefined) }
  }

  private static func raised(by action: Int, after end: TLCRun.End, _ space: TLCStateSpace)
    throws(TLCError) -> CheckedBehavior.Failure?
  {
    guard let message = try space.successors(of: end.state, by: action, level: end.level, isExact: true).error
    else { return nil }
    var failure = TLCErrorText.failure(message, in: nil)
    failure.action = BehaviorState.Action(label: space.labels[action].dropFirst())
    return failure
  }
}

extension CheckedBehavior.Failure {
  var isException: Bool { kind == .assertion || kind == .error }

  /// The message without the values, which change as a run gets shorter: an assertion's first string, or the first words.
  fileprivate var reason: [Substring] {
    let text = message ?? ""
    let words =
      kind == .assertion
      ? text.split(separator: "\"", omittingEmptySubsequences: false).dropFirst().prefix(1)
      : text.split(separator: " ").prefix(4)
    return [kind.rawValue[...], (name ?? "")[...]] + words
  }
}
