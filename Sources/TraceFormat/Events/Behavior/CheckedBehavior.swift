/// The states that a model checker printed, with its own verdict on them.
package struct CheckedBehavior: Hashable, Sendable {
  /// Why the model checker stopped.
  package struct Failure: Equatable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
      case invariant, actionProperty, temporalProperty, deadlock, assertion, error
    }

    package var kind: Kind
    package var name: String?
    /// The model checker's text for an assertion or an error.
    package var message: String?
    package var conjunct: FailingConjunct?
    /// The action in which an assertion or an error arises after the last state.
    package var action: BehaviorState.Action?

    package init(_ kind: Kind, name: String? = nil) {
      self.kind = kind
      self.name = name
    }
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

  /// A value that was not understood and could be a configuration, so that quorums prove nothing.
  package struct UnreadMembership: Equatable, Sendable {
    package var variable: String
    /// The number of the first state that it may govern.
    package var state: Int

    package init(variable: String, state: Int) {
      self.variable = variable
      self.state = state
    }
  }

  /// The tool's name, such as TLC.
  package var checker: String?
  package var failure: Failure?
  /// Whether the input may end before the state that fails.
  package var isCutOff = false
  /// The module that TLC was started with, as a path.
  package var rootModule: String?
  /// The qualifier that all variables had, which their names here omit.
  package var qualifier: String?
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

  package var unreadMembership: UnreadMembership?
  /// Whether all servers are voters although the states show no configuration; only native format 6 says so.
  package var hasFixedMembers = false

  package init() {}

  /// Few behaviors are ever compared, so their length is enough.
  package func hash(into hasher: inout Hasher) { hasher.combine(states.count) }

  /// Whether nothing in the states was recognized as Raft's.
  package var hasNoServers: Bool { states.allSatisfy(\.servers.isEmpty) }

  package var hasDifferences: Bool { states.contains { !$0.differences.isEmpty } }

  /// Whether the states come from the model checker, and are neither an excerpt nor an imitation of its steps.
  package var isChecked: Bool { origin == .printed || origin == .shortened }

  /// The log entries that are configurations.
  package var configurationEntries: [LogPosition: ConfigurationID] {
    var entries: [LogPosition: ConfigurationID] = [:]
    for state in states {
      for event in state.events {
        guard case .configurationProposed(let change) = event.kind else { continue }
        let entry = state[event.server]?.log?.first { .known($0.index) == change.index }
        if let position = entry?.position.value { entries[position] = change.configuration }
      }
    }
    return entries
  }
}
