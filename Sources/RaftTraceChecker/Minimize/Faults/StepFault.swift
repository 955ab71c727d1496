import RaftModel
import TraceFormat

/// A step that departs from Raft, described without its servers, terms and indices so that two runs can be compared.
struct StepFault: Hashable, Sendable {
  /// The inputs on which Raft's rule for the step decides.
  var conditions: Set<FaultCondition> = []
  /// The circumstances that may have misled the server.
  var possibleCauses: Set<PossibleCause> = []
  /// How the outcome differs from the one that Raft prescribes.
  var effects: Set<FaultEffect> = []

  /// Whether this step repeats a fault of the original trace.
  ///
  /// The conditions and the effects must be equal. The trace does not say which of the possible causes is the real one, so
  /// all of them must be present.
  ///
  /// - Parameter visible: the parts of the outcome that the original trace shows for its step.
  func repeats(_ original: StepFault, visible: Set<FaultEffect.Aspect>) -> Bool {
    conditions == original.conditions && possibleCauses.isSuperset(of: original.possibleCauses)
      && effects.filter { visible.contains($0.aspect) } == original.effects
  }
}

extension StepFault {
  /// Describes how a step departs from Raft; nil if it does not.
  init?(_ step: ExaminedStep) {
    effects = FaultEffect.all(of: step)
    if effects.isEmpty { return nil }
    let aspects = Set(effects.map(\.aspect))
    conditions = FaultCondition.all(of: step, affecting: aspects)
    possibleCauses = PossibleCause.all(of: step, affecting: aspects)
    guard let tally = QuorumTally(of: step), !tally.hasQuorum else { return }
    conditions.formUnion(tally.conditions)
    possibleCauses.formUnion(tally.possibleCauses)
  }
}

/// How one term or index compares with another.
enum Ordering: Hashable, Sendable {
  case lower, equal, higher

  init<Value: Comparable>(_ value: Value, _ other: Value) {
    self = value < other ? .lower : value == other ? .equal : .higher
  }
}

/// Whom a server has voted for, relative to itself and to the sender of the message that it handles.
enum VoteChoice: Hashable, Sendable {
  case nobody, itself, sender, another

  init(_ vote: ServerID?, of step: ExaminedStep) {
    switch vote {
    case nil: self = .nobody
    case step.server: self = .itself
    case step.received?.source: self = .sender
    default: self = .another
    }
  }
}
