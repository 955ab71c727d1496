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
    /// A shorter behavior that TLC computed from the specification.
    case shortened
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

  /// Whether the variables that describe membership name all servers and never change.
  package var hasFixedMembers = false

  package init() {}

  /// Whether nothing in the states was recognized as Raft's.
  package var hasNoServers: Bool { states.allSatisfy(\.servers.isEmpty) }

  package var hasDifferences: Bool { states.contains { !$0.differences.isEmpty } }

  /// Whether the states come from the model checker, and are neither an excerpt nor an imitation of its steps.
  package var isChecked: Bool { origin == .printed || origin == .shortened }
}
