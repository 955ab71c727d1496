package import TraceEvents

/// Rule 6: a leader commits an entry of its own term, once a quorum has stored it in that term.
///
/// Raft §5.3, §5.4.2 and Figure 8. A server that stores the entry in a later term may already have voted for a candidate
/// that lacks it.
package enum LeaderCommit {
  /// What is known of one server's copy of the entry.
  package enum Copy: Equatable, Sendable {
    /// The server was in this term when it stored the entry, or a snapshot that covers it.
    case stored(in: Term)
    case absent
    case unknown
  }

  package static func judge(entryTerm: Term?, in term: Term) -> Support {
    Support(entryTerm.map { RaftCondition.isOfCurrentTerm(entryTerm: $0, currentTerm: term) })
  }

  package static func judge(among voters: Voters, in term: Term, copy: (ServerID) -> Copy) -> Support {
    decide(among: voters, in: term, copy)
  }

  package static func judge(among voters: InternedVoters, in term: Term, copy: (ServerID) -> Copy) -> Support
  {
    decide(among: voters, in: term, copy)
  }

  private static func decide(among voters: some QuorumSystem, in term: Term, _ copy: (ServerID) -> Copy)
    -> Support
  {
    voters.support { voter in
      switch copy(voter) {
      case .stored(let ownTerm): Support(ownTerm <= term)
      case .absent: .contradicted
      case .unknown: .unsupported
      }
    }
  }
}
