import TraceFormat

/// A printed step, as a rule that any server can follow under the same conditions.
final class Precedent {
  let printed: SpecStep
  /// The state to which the printed step led.
  let state: BehaviorState
  let outline: SpecStep.Outline
  let messageConditions: [Int?]
  private let outcomeConditions: [Int?]
  private var assignments: [Assignments.Assignment] = []

  /// Nil if no assignments compute exactly the printed step.
  ///
  /// - Parameter similar: the printed steps of the same action, which decide between assignments that fit this one.
  init?(_ step: SpecStep, into state: BehaviorState, similar: [SpecStep]) {
    printed = step
    self.state = state
    outline = step.outline
    messageConditions = step.messageConditions
    outcomeConditions = step.outcomeConditions
    guard step.showsItsCause, step.showsItsGuard else { return nil }
    for alternatives in Assignments.all(for: step) {
      var fitting = alternatives.filter(step.isExplained)
      for other in similar where fitting.count > 1 {
        let fewer = fitting.filter(other.isExplained)
        if !fewer.isEmpty { fitting = fewer }
      }
      guard let first = fitting.first else { return nil }
      assignments.append(first)
    }
    guard follow(from: step) == step else { return nil }
  }

  /// Completes a step whose `messageConditions` are those of the precedent; nil if it is not enabled.
  func follow(from beginning: SpecStep) -> SpecStep? {
    var step = beginning
    step.after = step.before
    step.sent = []
    step.action = printed.action
    step.payload = printed.payload
    for assign in assignments { assign(&step) }
    return step.outcomeConditions == outcomeConditions && step.outline == outline ? step : nil
  }
}

extension SpecStep {
  fileprivate func isExplained(by assign: Assignments.Assignment) -> Bool {
    var copy = self
    assign(&copy)
    return copy.after == after && copy.sent == sent
  }

  /// False if the step's rule compares a field of its message that was not read, so that any value would seem to pass.
  fileprivate var showsItsGuard: Bool {
    guard let message, kind != .drop, kind != .duplicate else { return true }
    guard let term = message.term.number else { return false }
    if onlyAdoptsTerm || term < before.term { return true }
    switch message.body {
    case .requestVoteRequest(let request): return !before.hasLog || request.lastLog.isKnown
    case .appendEntriesRequest(let request): return !before.hasLog || request.prevLog.isKnown
    default: return message.agrees != nil
    }
  }

  /// False if the step depends on a message or a variable that was not read.
  fileprivate var showsItsCause: Bool {
    if isElection, before.votes == nil { return false }
    if after.leads, after.commit != before.commit, after.match.isEmpty { return false }
    guard kind == .local else { return true }
    return !sent.contains { $0.body.isResponse } && (after.leads || after.shown.role == .known(.candidate))
      && (isElection || !after.leads || before.match == after.match)
  }
}
