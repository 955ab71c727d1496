public import TraceCore

extension ClusterHistory {
  /// A period in which so many voters were down that the group had no quorum, or would have lost it with one more failure.
  public struct VoterShortage: Hashable, Sendable {
    public let down: [ServerID]
    /// The number of voters at the time.
    public let voters: Int
    /// The line that shows the last of them to be down, and the restart that ended the period, if any.
    public package(set) var lines: [SourcePosition]
    /// Whether it lasts until the logs end.
    public internal(set) var isOngoing = true
    /// The shortest duration that the logs allow if the servers' clocks agree, in nanoseconds.
    public internal(set) var atLeast: Int64 = 0
    /// Whether all of them had shut down cleanly.
    public let isPlanned: Bool

    /// Whether it is only probable.
    public let isGuess: Bool

    package init(
      down: [ServerID], voters: Int, lines: [SourcePosition], isOngoing: Bool, atLeast: Int64,
      isPlanned: Bool,
      isGuess: Bool
    ) {
      (self.down, self.voters, self.lines, self.isOngoing) = (down, voters, lines, isOngoing)
      (self.atLeast, self.isPlanned, self.isGuess) = (atLeast, isPlanned, isGuess)
    }

    public var hasQuorum: Bool { voters - down.count >= Quorum.majority(of: voters) }
  }
}

extension ClusterHistory.VoterShortage: Fact {
  package var isNotable: Bool { !hasQuorum && down.count < voters }

  package func sentence(_ words: any Wording) -> String {
    let length = atLeast > 0 ? " for at least \(words.duration(atLeast))" : ""
    let when = isOngoing ? "\(length.isEmpty ? "" : length + ",") until the logs end" : length
    let effect =
      hasQuorum
      ? "One more failure would have lost the quorum."
      : "That left \(voters - down.count) of \(voters) voters, which is no quorum."
    return
      "\(words.names(down)) \(down.count == 1 ? "was" : "were") \(isGuess ? "probably " : "")down\(when). \(effect)"
  }
}
