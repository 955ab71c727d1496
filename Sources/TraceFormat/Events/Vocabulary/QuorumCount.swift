/// Whether some servers are a quorum of any configuration that a server may have been using.
///
/// Raft §6: a learner never counts, and a joint configuration needs both majorities.
package enum QuorumCount: Equatable {
  case reached
  /// They are a quorum of none. In the last configuration, they are no majority of these voters.
  case missed(voters: [ServerID])
  /// No configuration is known.
  case unknown

  package init(in configurations: [ConfigurationID], _ symbols: TraceSymbols, by agrees: (ServerID) -> Bool) {
    self.init(in: configurations.lazy.map { symbols[$0] }, by: agrees)
  }

  package init(in configurations: some Sequence<Configuration>, by agrees: (ServerID) -> Bool) {
    self = .unknown
    for configuration in configurations where self != .reached {
      let voters = Quorum.votersWithoutMajority(in: configuration, by: agrees)
      self = voters.map { .missed(voters: $0) } ?? .reached
    }
  }

  package var votersWithoutMajority: [ServerID]? {
    if case .missed(let voters) = self { voters } else { nil }
  }
}

extension Configuration {
  /// Whether both have the same quorums, whatever their learners are.
  package func hasVoters(of other: Configuration) -> Bool {
    voters == other.voters && outgoingVoters == other.outgoingVoters
  }

  package func hasVoter(_ server: ServerID) -> Bool {
    voters.contains(server) || outgoingVoters.contains(server)
  }

  /// Whether the change is a single step: it changes learners or one voter, or enters or leaves a joint configuration.
  package func isOneStep(to new: Configuration) -> Bool {
    if hasVoters(of: new) { return true }
    if isJoint { return !new.isJoint && [voters, outgoingVoters].contains(new.voters) }
    if new.isJoint { return new.outgoingVoters == voters }
    return RaftCondition.isSingleServerChange(from: voters, to: new.voters)
  }
}
