import RaftTraceChecker
import TraceFormat

/// The headlines that the replay, the properties and the reports on models share.
extension Sentences {
  func secondVote(of server: ServerID, in term: Term) -> String {
    "\(name(server)) voted twice in term \(term)"
  }

  func forgottenVote(of server: ServerID, in term: Term) -> String {
    "\(name(server)) forgot its vote in term \(term)"
  }

  /// The usual way to break a rule; `BrokenRule.headline` has the others.
  func headline(_ rule: RuleTable, by server: ServerID) -> String {
    let n = name(server)
    return switch rule {
    case .termDoesNotFall: "\(n) went back to an earlier term"
    case .termIsExplained: "\(n) raised its term without a message or a campaign"
    case .higherTermIsAdopted: "\(n) ignored the higher term of a message"
    case .campaignerIsFollowerOrCandidate: "\(n) started an election while it was leader"
    case .campaignerIsVoter: "\(n) started an election although it is not a voter"
    case .candidateRaisesTerm: "\(n) started an election without raising its term"
    case .ownVoteInCampaign: "\(n) voted for itself without being a candidate"
    case .senderIsCandidate: "\(n) requested votes without being a candidate"
    case .requestShowsOwnLog: "\(n) misstated the end of its log in a vote request"
    case .voteIsAsked: "\(n) voted without a matching vote request"
    case .voteIsKept: "\(n) changed its vote within a term"
    case .voteLogUpToDate: "\(n) voted for a candidate with a less up-to-date log"
    case .grantNeedsVote: "\(n) granted a second vote in one term"
    case .leaderWasCandidate: "\(n) became leader without being a candidate"
    case .leaderHasVotes: "\(n) became leader without the votes of a quorum"
    case .candidateYieldsToLeader: "\(n) remained a candidate after it heard from the leader"
    case .onlyLeaderAppends: "\(n) appended an entry that no leader of its term had sent"
    case .entryOfCurrentTerm: "\(n) created an entry with the wrong term"
    case .leaderKeepsLog: "\(n) removed entries from its log while it was leader"
    case .senderIsLeader: "\(n) acted as leader while it was not the leader"
    case .messageOfCurrentTerm: "\(n) sent a message with the wrong term"
    case .entriesSentAreOwn: "\(n) sent a request that does not match its own log"
    case .leaderCommitIsOwn: "\(n) announced a higher commit index than its own"
    case .entriesWereSent: "\(n) had an entry that its leader's requests do not explain"
    case .acceptNeedsPrevious: "\(n) accepted a request although it lacked the preceding entry"
    case .entriesContiguous: "\(n) appended an entry at the wrong index"
    case .logAfterAccept: "\(n) did not store the entries as its leader sent them"
    case .truncateOnlyOnConflict: "\(n) removed entries without a conflict"
    case .committedNotTruncated: "\(n) deleted a committed entry"
    case .acknowledgesOnlyVerified: "\(n) acknowledged entries that it had not verified and stored"
    case .commitDoesNotFall: "\(n) lowered its commit index"
    case .commitWithinLog: "\(n) committed beyond the end of its log"
    case .commitNeedsQuorum: "\(n) committed an entry that no quorum had acknowledged"
    case .commitNeedsCurrentTerm: "\(n) committed an entry of an earlier term"
    case .commitNeedsCause: "\(n) committed an entry that its leader had not confirmed"
    case .followerCommitBound: "\(n) committed further than its leader's requests allow"
    case .appliedWithinCommit: "\(n) applied an entry beyond its commit index"
    case .appliedInOrder: "\(n) applied entries out of order"
    case .snapshotIsCommitted: "\(n) had a snapshot beyond its commit index"
    case .snapshotIsOwn: "\(n) had a snapshot that does not match its log"
    case .installIsExplained: "\(n) installed a snapshot without a matching request"
    case .installKeepsWhatFollows: "\(n) deleted matching entries when it installed a snapshot"
    case .restartKeepsTerm: "\(n) forgot its term when it restarted"
    case .restartKeepsVote: "\(n) forgot its vote when it restarted"
    case .restartKeepsLog: "\(n) did not keep its log in a restart"
    case .changeIsOneStep: "\(n) changed more than one voter at once"
    case .changeWaitsForCommit: "\(n) began a membership change before the previous one was committed"
    case .changeNeedsOwnCommit: "\(n) began a membership change before it had committed an entry in its term"
    case .configurationIsLatest: "\(n) did not use the latest configuration in its log"
    case .transferTargetIsCaughtUp: "\(n) transferred its leadership too early"
    case .messageWasSent: "\(n) received a message that was never sent"
    case .matchWasAcknowledged: "\(n) raised matchIndex beyond what the follower acknowledged"
    case .matchWithinLog: "\(n) raised matchIndex beyond the end of its own log"
    case .matchDoesNotFall: "\(n) lowered the matchIndex of a follower"
    case .nextAboveMatch: "\(n)'s nextIndex pointed to an entry that the follower already had"
    case .heartbeatCommitWithinMatch: "\(n) told a follower to commit unacknowledged entries"
    case .countedVotesArrived: "\(n) counted a vote that it had not received in its term"
    case .readNeedsOwnCommit: "\(n) chose a read index before it had committed an entry in its term"
    case .readIndexCoversCommit: "\(n) chose a read index below its commit index"
    case .readNeedsQuorum: "\(n) served a read without confirming its leadership"
    case .readWaitsForApply: "\(n) served a read before it had applied the read index"
    case .removedLeaderStepsDown: "\(n) remained leader after it committed its own removal"
    case .transferStopsCommands: "\(n) accepted a command during a leadership transfer"
    case .transferCampaignWasAsked: "\(n) obeyed a TimeoutNow request from an earlier term"
    case .acknowledgedEntryIsKept: "\(n) lost an entry that it had acknowledged"
    case .acknowledgesOnlyStored: "\(n) acknowledged an entry before it had stored it"
    case .commandIsApplied: "\(n) skipped a command that another server applied"
    case .installKeepsTerm: "\(n) recorded the wrong term for a snapshot"
    case .staleRequestIsRejected: "\(n) accepted a request from a term that it had already left"
    case .responseOfRequestTerm: "\(n) replied with an outdated term"
    case .requestOfOneTerm: "\(n) mixed the state of two terms in one request"
    }
  }
}
