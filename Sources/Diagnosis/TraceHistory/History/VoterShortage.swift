package import TraceEvents

extension ClusterHistory {
  /// A period in which so many voters were down that the group had no quorum, or would have lost it with one more failure.
  package struct VoterShortage: Hashable, Sendable {
    package let down: [ServerID]
    /// The number of voters at the time.
    package let voters: Int
    /// The line that shows the last of them to be down, and the restart that ended the period, if any.
    package var lines: [SourcePosition]
    /// Whether it lasts until the logs end.
    package internal(set) var isOngoing = true
    /// The shortest duration that the logs allow if the servers' clocks agree, in nanoseconds.
    package var atLeast: Int64 { least.nanoseconds }
    package let least: Duration
    /// Whether all of them had shut down cleanly.
    package let isPlanned: Bool

    /// Whether it is only probable.
    package let isGuess: Bool

    package init(
      down: [ServerID], voters: Int, lines: [SourcePosition], isOngoing: Bool, least: Duration,
      isPlanned: Bool,
      isGuess: Bool
    ) {
      self.down = down
      self.voters = voters
      self.lines = lines
      self.isOngoing = isOngoing
      self.least = least
      self.isPlanned = isPlanned
      self.isGuess = isGuess
    }

    package var hasQuorum: Bool { voters - down.count >= Quorum.majority(of: voters) }
  }
}

extension ClusterHistory.VoterShortage: Fact {
  package var isNotable: Bool { !hasQuorum && down.count < voters }
}
