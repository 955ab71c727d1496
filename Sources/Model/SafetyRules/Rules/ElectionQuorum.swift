package import TraceEvents

/// Rule 3: a server leads a term only with the votes of a quorum in that term.
///
/// Raft §5.2. Any two quorums share a server, so with rule 1 a term has one leader.
package enum ElectionQuorum {
  /// - Parameter hasVoted: whether a server has voted for the candidate in its term; nil if that is unknown.
  package static func judge(among voters: Voters, hasVoted: (ServerID) -> Bool?) -> Support {
    decide(among: voters, hasVoted)
  }

  package static func judge(among voters: InternedVoters, hasVoted: (ServerID) -> Bool?) -> Support {
    decide(among: voters, hasVoted)
  }

  private static func decide(among voters: some QuorumSystem, _ hasVoted: (ServerID) -> Bool?) -> Support {
    voters.support { Support(hasVoted($0)) }
  }
}
