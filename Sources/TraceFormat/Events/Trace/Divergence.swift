/// A known difference between an implementation and Figure 2 of the Raft paper.
///
/// A source declares those of its implementation, and the replay accepts exactly these as legal steps.
package enum Divergence: String, CaseIterable, Sendable {
  /// Pre-votes, TimeoutNow and ReadIndex are not logged, so terms rise and campaigns begin without a cause (etcd's trace hook).
  case untracedMessages
  /// A follower acknowledges its commit index if a request ends before it (etcd: committed entries match every leader's).
  case acknowledgesCommitted
  /// A follower acknowledges or reports the end of its log instead of the end of the request (hashicorp/raft and CCF).
  case acknowledgesLastIndex
  /// A heartbeat does not check the log: its leaderCommit is at most what the follower has already acknowledged (etcd).
  case heartbeatsShowMatch
  /// A server that starts or wins an election drops the entries after its last committable one.
  ///
  /// CCF: only a signature can be committed, so the entries after the last signature are uncommitted.
  case rollsBackAtElection
  /// A voter repeats its vote for the same candidate and term without comparing logs again (hashicorp/raft).
  case repeatsVotes
  /// A server that steps down, within its term or into a later one, drops the entries after its last committable one.
  ///
  /// CCF: no server can have committed them.
  case rollsBackAtStepDown
  /// Elections compare the last committable entries instead of the last entries (CCF: the winner drops the later ones).
  case comparesCommittableLogs
  /// A follower commits up to the leader's commit index within its own log, even beyond the end of the request.
  ///
  /// Older versions of CCF.
  case commitsByOwnLog
  /// A membership change may begin before the previous one is committed; every active configuration needs a quorum.
  ///
  /// CCF: an old configuration stays active until a later one is committed.
  case quorumsInEveryConfiguration
  /// Vote replies and TimeoutNow are not logged when they are sent, only when they arrive or are lost.
  ///
  /// CCF's trace, except in its latest versions.
  case untracedVoteAnswers
  /// A rejection of AppendEntries may carry the term of the last possibly matching entry instead of the current term (CCF).
  case refusesInTermOfMatch
  /// A server may ignore a higher term in some messages.
  ///
  /// CCF: a non-leader in an AppendEntries reply, a candidate in the vote reply of an unknown voter, and a server in a TimeoutNow
  /// of another term.
  case mayIgnoreAnswers
  /// A pre-vote request raises the receiver's term to the sender's (CCF: a pre-candidate has not incremented its own).
  case preVoteRaisesTerm
  /// The first server leads its first term without an election (CCF: one server creates a service).
  case firstLeaderUnelected
  /// A message may be handled in several steps: adopting its term, then removing entries one by one (raft.tla).
  case handlesInSteps
  /// A candidate requests its own vote, and may already be a follower when it grants it (raft.tla).
  case asksItself
}

/// The divergences of a source.
package struct DivergenceSet: OptionSet, Hashable, Sendable, BitwiseCopyable {
  package var rawValue: UInt32

  package init(rawValue: UInt32) { self.rawValue = rawValue }

  package init(_ divergences: Divergence...) {
    rawValue = divergences.reduce(0) { $0 | Self.bit(of: $1) }
  }

  package func contains(_ divergence: Divergence) -> Bool { rawValue & Self.bit(of: divergence) != 0 }

  package subscript(divergence: Divergence) -> Bool {
    get { contains(divergence) }
    set {
      if newValue { rawValue |= Self.bit(of: divergence) } else { rawValue &= ~Self.bit(of: divergence) }
    }
  }

  /// The members in declaration order.
  package var all: [Divergence] { Divergence.allCases.filter(contains) }

  private static func bit(of divergence: Divergence) -> UInt32 {
    // A case without a payload is stored as its position. A search of `allCases` would run several times for each event.
    1 << UInt32(unsafeBitCast(divergence, to: UInt8.self))
  }
}
