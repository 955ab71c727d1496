package import TraceEvents

extension ClusterHistory {
  /// One leader's time in office.
  package struct Leadership: Hashable, Sendable {
    /// What identifies a leadership.
    package struct Reference: Hashable, Sendable {
      package let leader: ServerID
      /// Nil if the program logs no terms.
      package let term: Term?
      /// How often the group's terms had been reset before, as after disks were wiped or restored.
      package let resets: Int

      package init(leader: ServerID, term: Term?, resets: Int) {
        self.leader = leader
        self.term = term
        self.resets = resets
      }
    }

    package let reference: Reference
    /// The line of the election, or else the first line that shows the leader.
    package internal(set) var start: SourcePosition
    /// Nil if nothing shows that it ended.
    package var end: LeadershipEnd?
    package var outageBefore: Outage
    /// The index of the leadership before it.
    package internal(set) var predecessor: Int?
    /// The servers that are listed earlier as leaders of the same term.
    package internal(set) var rivals: [ServerID] = []
    /// Whether the logs begin with a new cluster that had no leader before this one.
    package internal(set) var isFirstOfCluster = false

    package var leader: ServerID { reference.leader }
    package var term: Term? { reference.term }

    mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
      start = move(start)
      end?.relocate(move)
      outageBefore.relocate(move)
    }
  }
}
