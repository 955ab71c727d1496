package import TraceEvents

extension ClusterHistory {
  /// One server of the group.
  package struct Server: Sendable {
    /// The condition of a server when the logs end.
    package struct State: Hashable, Sendable {
      package let rawValue: String

      package static let up = State(rawValue: "up")
      /// Its last process has ended, or has stopped Raft.
      package static let down = State(rawValue: "down")
      /// It may be running, but it and the leader do not reach each other.
      package static let unreachable = State(rawValue: "unreachable")
      /// It runs, but logs errors with which it cannot take part.
      package static let failing = State(rawValue: "failing")
      package static let removed = State(rawValue: "removed")
      package static let unknown = State(rawValue: "unknown")
    }

    package let id: ServerID
    /// Its logs; empty if only other servers name it.
    package internal(set) var files: [FileID]
    /// In order; the server restarted between any two.
    package var processes: [Process] = []
    package var state = State.unknown
    /// Whether the state is only probable.
    package var isStateGuess = false
    /// The line that shows a state other than `up`.
    package var stateLine: SourcePosition?
    /// The error that a peer last reported about a server that is down or unreachable.
    package var lastError: NameID?

    /// Every ID, address and name that the logs use for it, or their pseudonyms once the symbols are redacted.
    package func names(in symbols: TraceSymbols) -> [String] {
      ((symbols.isNamedByFile(id) ? [] : [symbols.displayName(id)]) + symbols.everyName(of: id)).uniqued
    }

    mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
      stateLine = stateLine.map(move)
      for i in processes.indices {
        processes[i].start = processes[i].start.map(move)
        processes[i].end?.moment.relocate(move)
      }
    }
  }
}
