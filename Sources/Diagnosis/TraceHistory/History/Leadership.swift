public import TraceCore

extension ClusterHistory {
  /// One leader's time in office.
  public struct Leadership: Hashable, Sendable {
    /// What identifies a leadership.
    public struct Reference: Hashable, Sendable {
      public let leader: ServerID
      /// Nil if the program logs no terms.
      public let term: Term?
      /// How often the group's terms had been reset before, as after disks were wiped or restored.
      public let resets: Int

      package init(leader: ServerID, term: Term?, resets: Int) {
        self.leader = leader
        self.term = term
        self.resets = resets
      }
    }

    public let reference: Reference
    /// The line of the election, or else the first line that shows the leader.
    public internal(set) var start: SourcePosition
    /// Nil if nothing shows that it ended.
    public package(set) var end: LeadershipEnd?
    public package(set) var outageBefore: Outage
    /// The index of the leadership before it.
    public internal(set) var predecessor: Int?
    /// The servers that are listed earlier as leaders of the same term.
    public internal(set) var rivals: [ServerID] = []
    /// Whether the logs begin with a new cluster that had no leader before this one.
    public internal(set) var isFirstOfCluster = false

    public var leader: ServerID { reference.leader }
    public var term: Term? { reference.term }

    mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
      start = move(start)
      end?.relocate(move)
      outageBefore.relocate(move)
    }
  }
}
