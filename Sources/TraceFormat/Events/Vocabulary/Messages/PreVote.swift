/// A server asks whether it would win an election, before it raises its term.
///
/// Dissertation §9.6. It changes no term and no vote.
package struct PreVoteRequest: Hashable, Sendable, BitwiseCopyable {
  package var lastLogIndex: Observed<LogIndex>
  package var lastLogTerm: Observed<Term>

  package init(lastLogIndex: Observed<LogIndex> = .unknown, lastLogTerm: Observed<Term> = .unknown) {
    self.lastLogIndex = lastLogIndex
    self.lastLogTerm = lastLogTerm
  }
}

/// The answer to a `PreVoteRequest`; a granted pre-vote is not a vote (dissertation §9.6).
package struct PreVoteResponse: Hashable, Sendable, BitwiseCopyable {
  package var voteGranted: Observed<Bool>

  package init(voteGranted: Observed<Bool> = .unknown) { self.voteGranted = voteGranted }
}
