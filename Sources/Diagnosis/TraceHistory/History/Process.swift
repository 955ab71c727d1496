public import TraceCore

extension ClusterHistory {
  /// One run of a server, from its start to its end.
  public struct Process: Hashable, Sendable {
    /// Nil if no line shows the start.
    public internal(set) var start: SourcePosition?
    /// Nil if nothing shows that it ended.
    public package(set) var end: ProcessEnd?
    /// Whether it ended with an error before it had worked.
    package var isFailedStart = false

    package init(start: SourcePosition?, end: ProcessEnd?) {
      self.start = start
      self.end = end
    }
  }

  /// How and when a process ended, by its own lines or by those of its peers.
  public struct ProcessEnd: Hashable, Sendable {
    public struct Manner: Hashable, Sendable {
      public let rawValue: String

      public static let shutdown = Manner(rawValue: "shutdown")
      /// It logged a panic or a fatal error.
      public static let fatalError = Manner(rawValue: "fatalError")
      /// Its log has neither a shutdown message nor an error.
      public static let killed = Manner(rawValue: "killed")
      /// Only its peers show the end, and there is no log of the server.
      public static let unknown = Manner(rawValue: "unknown")
    }

    public internal(set) var manner: Manner
    public internal(set) var moment: Moment
    /// Whether the manner, or the end itself, is only probable.
    public package(set) var isGuess = false
    /// Whether the shutdown is only that of Raft, in a server that was sealed.
    package var isSeal = false
    /// Whether a process that counts as killed may have logged a shutdown in unknown words.
    package var mayBeShutdown = false
  }
}
