package import TraceEvents

extension ClusterHistory {
  /// One run of a server, from its start to its end.
  package struct Process: Hashable, Sendable {
    /// Nil if no line shows the start.
    package internal(set) var start: SourcePosition?
    /// Nil if nothing shows that it ended.
    package var end: ProcessEnd?
    /// Whether it ended with an error before it had worked.
    package var isFailedStart = false

    package init(start: SourcePosition?, end: ProcessEnd?) {
      self.start = start
      self.end = end
    }
  }

  /// How and when a process ended, by its own lines or by those of its peers.
  package struct ProcessEnd: Hashable, Sendable {
    package struct Manner: Hashable, Sendable {
      package let rawValue: String

      package static let shutdown = Manner(rawValue: "shutdown")
      /// It logged a panic or a fatal error.
      package static let fatalError = Manner(rawValue: "fatalError")
      /// Its log has neither a shutdown message nor an error.
      package static let killed = Manner(rawValue: "killed")
      /// Only its peers show the end, and there is no log of the server.
      package static let unknown = Manner(rawValue: "unknown")
    }

    package internal(set) var manner: Manner
    package internal(set) var moment: Moment
    /// Whether the manner, or the end itself, is only probable.
    package var isGuess = false
    /// Whether the shutdown is only that of Raft, in a server that was sealed.
    package var isSeal = false
    /// Whether a process that counts as killed may have logged a shutdown in unknown words.
    package var mayBeShutdown = false
  }
}
