/// The states that a model checker printed, with its own verdict on them.
package struct CheckedBehavior: Equatable, Sendable {
  /// Why the model checker stopped.
  package struct Failure: Equatable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
      case invariant, actionProperty, temporalProperty, deadlock, assertion, error
    }

    package var kind: Kind
    package var name: String?

    package init(_ kind: Kind, name: String? = nil) { (self.kind, self.name) = (kind, name) }
  }

  /// What follows the last state.
  package enum Ending: Equatable, Sendable {
    case finite
    case stuttering
    case loop(toState: Int, BehaviorState.Action?)
  }

  /// How the states relate to those that the model checker printed.
  package enum Origin: String, CaseIterable, Sendable {
    case printed
    /// A shorter run with the same fault, whose states are renumbered.
    case rerun
    /// Some of the printed states, with their numbers.
    case excerpt
  }

  /// The tool's name, such as TLC.
  package var checker: String?
  package var failure: Failure?
  package var ending = Ending.finite
  package var origin = Origin.printed
  package var states: [BehaviorState] = []
  /// The number of states that were read, but dropped from `states` to bound the memory.
  package var droppedStates = 0
  /// The variable from which each part of Raft's state is read, by the part's name in a mapping.
  package var usedVariables: [String: String] = [:]
  package var unusedVariables: [String] = []
  /// The parts of Raft's state that a verdict needs, and for which no variable was understood.
  package var missingParts: [String] = []
  /// A mapping for the user to complete, if a part is missing.
  package var mappingDraft: String?

  package init() {}
}
