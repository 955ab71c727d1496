/// Which sets of servers can decide in a configuration.
///
/// Raft §5.2 and §5.3 (majority), §6 (joint consensus: a majority of both the old and the new configuration).
package enum Quorum {
  /// The size of a majority; 1 for no voters, which is never reached.
  package static func majority(of voters: Int) -> Int { voters / 2 + 1 }

  /// Whether the servers that satisfy a condition include a majority of every set of voters in force.
  ///
  /// Learners do not count. An empty configuration has no quorum.
  package static func isReached(in configuration: Configuration, by agrees: (ServerID) -> Bool) -> Bool {
    votersWithoutMajority(in: configuration, by: agrees) == nil
  }

  /// The voters that lack an agreeing majority: the new set, or else the old set of a joint configuration.
  ///
  /// - Returns: nil when there is a quorum.
  package static func votersWithoutMajority(
    in configuration: Configuration, by agrees: (ServerID) -> Bool
  ) -> [ServerID]? {
    if !isMajority(of: configuration.voters, agrees) { return configuration.voters }
    guard configuration.isJoint, !isMajority(of: configuration.outgoingVoters, agrees) else { return nil }
    return configuration.outgoingVoters
  }

  private static func isMajority(of voters: [ServerID], _ agrees: (ServerID) -> Bool) -> Bool {
    voters.count(where: agrees) >= majority(of: voters.count)
  }
}
