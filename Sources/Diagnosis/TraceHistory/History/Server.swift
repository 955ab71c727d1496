public import TraceCore

extension ClusterHistory {
  /// One server of the group.
  public struct Server: Sendable {
    /// The condition of a server when the logs end.
    public struct State: Hashable, Sendable {
      public let rawValue: String

      public static let up = State(rawValue: "up")
      /// Its last process has ended, or has stopped Raft.
      public static let down = State(rawValue: "down")
      /// It may be running, but it and the leader do not reach each other.
      public static let unreachable = State(rawValue: "unreachable")
      /// It runs, but logs errors with which it cannot take part.
      public static let failing = State(rawValue: "failing")
      public static let removed = State(rawValue: "removed")
      public static let unknown = State(rawValue: "unknown")
    }

    public let id: ServerID
    /// Its logs; empty if only other servers name it.
    public internal(set) var files: [FileID]
    /// In order; the server restarted between any two.
    public package(set) var processes: [Process] = []
    public package(set) var state = State.unknown
    /// Whether the state is only probable.
    public package(set) var isStateGuess = false
    /// The line that shows a state other than `up`.
    public package(set) var stateLine: SourcePosition?
    /// The error that a peer last reported about a server that is down or unreachable.
    public package(set) var lastError: NameID?

    /// Every ID, address and name that the logs use for it, or their pseudonyms once the symbols are redacted.
    public func names(in symbols: TraceSymbols) -> [String] {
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
