package import TraceCore

/// What a server does wrong in one step of a behavior.
package enum BehaviorFault: Hashable, Sendable {
  case secondVote(first: ServerID, second: ServerID, Term)
  /// The votes are not read, but the server campaigned or answered for `first`, and does not refuse `second`.
  case probableSecondVote(first: ServerID, second: ServerID, Term)
  /// The server clears its vote and stays in the term.
  case voteForgotten(candidate: ServerID, Term, inRestart: Bool)
  case voteForStaleLog(candidate: ServerID, candidateLog: LogPosition, voterLog: LogPosition)
  /// A candidate of `term` counts a vote that the voter gave it in `voteTerm`, or never (nil).
  case voteMiscounted(voter: ServerID, voteTerm: Term?, term: Term)
  /// The server is elected in one step, in which a voter with a more up-to-date log takes part.
  case electedWithStaleLog(voter: ServerID, candidateLog: LogPosition, voterLog: LogPosition)
  /// At most the `supporters`, of this many voters, have voted for the new leader.
  case electedWithoutQuorum(Term, supporters: [ServerID], voters: Int)
  /// Only the `holders`, of this many voters, have ever had the entry.
  case committedWithoutQuorum(LogPosition, holders: [ServerID], voters: Int)
  /// The leader of `term` has a quorum only with a server that was already in a later term when it got the entry.
  case committedWithLaterTerm(LogPosition, term: Term, helper: ServerID, helperTerm: Term)
  /// The leader of `term` commits an entry of an earlier term.
  case committedOldTerm(LogPosition, term: Term)
  /// The leader has a match index for an entry that the follower lacks, which it may have kept from an earlier term.
  case matchOverstated(follower: ServerID, LogIndex, isKept: Bool)
  /// The follower reports a match index up to which it does not have the leader's entries.
  case acknowledgedUnheld(LogIndex, leader: ServerID)
  case acceptedFromOldLeader(LogPosition, leader: ServerID, ownTerm: Term)
  case changedMembers(to: ConfigurationID, MembershipFault)
  /// Any other step that breaks a rule; it has a near miss.
  case refuted(Refutation)
  /// A step that violates a property, where no rule is known to be broken.
  case violated(Violation)

  /// The rule that is broken; nil for `violated`.
  package var rule: ReplayRule? {
    switch self {
    case .secondVote, .probableSecondVote: ReplayRule(of: .voteIsKept)
    case .voteForgotten(_, _, let inRestart): ReplayRule(of: inRestart ? .restartKeepsVote : .voteIsKept)
    case .voteForStaleLog, .electedWithStaleLog: ReplayRule(of: .voteLogUpToDate)
    case .voteMiscounted: ReplayRule(of: .countedVotesArrived)
    case .electedWithoutQuorum: ReplayRule(of: .leaderHasVotes)
    case .committedWithoutQuorum, .committedWithLaterTerm: ReplayRule(of: .commitNeedsQuorum)
    case .committedOldTerm: ReplayRule(of: .commitNeedsCurrentTerm)
    case .matchOverstated: ReplayRule(of: .matchWasAcknowledged)
    case .acknowledgedUnheld: ReplayRule(of: .acknowledgesOnlyVerified)
    case .acceptedFromOldLeader: ReplayRule(of: .staleRequestIsRejected)
    case .changedMembers(_, let fault): ReplayRule(of: fault.rule)
    case .refuted(let refutation): refutation.nearMisses.first?.rule
    case .violated: nil
    }
  }

  /// Whether the step is known to break a rule.
  package var isCertain: Bool { if case .probableSecondVote = self { false } else { rule != nil } }

  /// The name of the rule or the property, which is equal for two faults of one kind.
  package var kind: String {
    if case .violated(let violation) = self { violation.kind.name } else { rule?.name ?? "" }
  }
}
