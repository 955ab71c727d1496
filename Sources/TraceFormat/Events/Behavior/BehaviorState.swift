/// One state of a model checker's behavior, and the step that led to it.
package struct BehaviorState: Equatable, Sendable {
  /// A step's name in the specification, and the place of its definition.
  package struct Action: Hashable, Sendable {
    package var name: String
    package var arguments: [String]
    package var module: String?
    package var line: Int?

    package init(_ name: String, arguments: [String] = [], module: String? = nil, line: Int? = nil) {
      self.name = name
      self.arguments = arguments
      self.module = module
      self.line = line
    }
  }

  /// A server's variables; one is unknown only if the specification lacks it, or if it is not understood.
  package struct Server: Equatable, Sendable {
    package var id: ServerID
    package var observation: Observation
    /// The entries that have not been compacted.
    package var log: [LogEntry]?
    package var volatile: VolatileState?

    package init(
      _ id: ServerID, _ observation: Observation, log: [LogEntry]? = nil, volatile: VolatileState? = nil
    ) {
      self.id = id
      self.observation = observation
      self.log = log
      self.volatile = volatile
    }
  }

  /// A message between two servers whose type is none of Raft's; diagrams draw it, and no check reads it.
  package struct NamedMessage: Hashable, Sendable {
    /// As the specification writes it.
    package var type: String
    package var source: ServerID
    package var destination: ServerID
    package var term: Term?

    package init(_ type: String, from source: ServerID, to destination: ServerID, term: Term?) {
      self.type = type
      self.source = source
      self.destination = destination
      self.term = term
    }
  }

  /// The number that the model checker printed.
  package var number: Int
  /// The position of the state, and of each event of its step.
  package var position: SourcePosition
  package var action: Action?
  package var servers: [Server] = []
  /// The term, if the specification has one for all servers.
  package var globalTerm: Term?
  /// The events of the step, with the messages that it is known to send and receive.
  package var events: [TraceEvent] = []
  /// The messages of other types that the step sends, and those that it handles; a native trace has none.
  package var namedSendings: [NamedMessage] = []
  package var namedArrivals: [NamedMessage] = []
  /// The names of the variables that the step changes.
  package var changedVariables: [String] = []
  /// The leaves that differ from the previous state of the input; empty in a native trace before version 6.
  package var differences: [StateDifference] = []
  /// Whether the input omits the state before this one, so that the differences are those of several steps.
  package var followsGap = false

  package init(number: Int, position: SourcePosition, action: Action? = nil) {
    self.number = number
    self.position = position
    self.action = action
  }

  package subscript(id: ServerID) -> Server? { servers.first { $0.id == id } }
}
