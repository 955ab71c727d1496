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
  func headline(_ rule: Rule, by server: ServerID) -> String {
    "\(name(server)) \(deed(breaking: rule))"
  }

  /// The headline of a fault without its subject; nil if that of its rule fits.
  func deed(of fault: Values, in term: Term?) -> String? {
    let inTerm = term.map { "in term \($0)" } ?? "in one term"
    return switch fault {
    case .votesTwice: "voted twice \(inTerm)"
    case .forgetsVote(_, inRestart: false): "forgot its vote \(inTerm)"
    case .winsWithStaleLog: "was elected with a log that no quorum may vote for"
    case .fewVotes where fault.hasAlternative: "became leader without a quorum, or with second votes"
    case .storesOtherCommand(_, _, movesSnapshot: true): "moved entries to other indices at a snapshot"
    case .leadsWithOutdatedVoters: "was elected under an outdated configuration"
    case .keepsOffice: "did not step down when it saw a higher term"
    case .storesForeignEntry(_, leader: _?): "stored an entry that its leader did not have"
    case .storesForeignEntry(_, leader: nil): "changed its log in a term without a leader"
    case .followsEarlierLeader: "replaced entries with those of an earlier term's leader"
    case .keepsConflict: "appended after an entry that its leader did not have"
    case .removesEntry(_, _?): "removed entries without a conflict with its leader"
    case .forgetsEntry: "lost entries when it restarted"
    case .lacksEntry: "lacked an entry that it had acknowledged"
    case .commitsAhead(_, leadersTerm: _?): "committed an entry that its leader did not have"
    case .fewCopies: "committed an entry that no quorum had stored"
    case .countsLaterTerm: "counted a copy that was stored in a later term"
    case .disjointQuorums: "changed its configuration so that two quorums need not overlap"
    default: nil
    }
  }

  func deed(breaking rule: Rule) -> String {
    switch rule {
    case .termDoesNotFall: "went back to an earlier term"
    case .termIsExplained: "raised its term without a message or a campaign"
    case .higherTermIsAdopted: "ignored the higher term of a message"
    case .campaignerIsFollowerOrCandidate: "started an election while it was leader"
    case .campaignerIsVoter: "started an election although it is not a voter"
    case .candidateRaisesTerm: "started an election without raising its term"
    case .ownVoteInCampaign: "voted for itself without being a candidate"
    case .senderIsCandidate: "requested votes without being a candidate"
    case .requestShowsOwnLog: "misstated the end of its log in a vote request"
    case .voteIsAsked: "voted without a matching vote request"
    case .voteIsKept: "changed its vote within a term"
    case .voteLogUpToDate: "voted for a candidate with a less up-to-date log"
    case .grantNeedsVote: "granted a second vote in one term"
    case .leaderWasCandidate: "became leader without being a candidate"
    case .leaderHasVotes: "became leader without the votes of a quorum"
    case .candidateYieldsToLeader: "remained a candidate after it heard from the leader"
    case .onlyLeaderAppends: "appended an entry that no leader of its term had sent"
    case .entryOfCurrentTerm: "created an entry with the wrong term"
    case .leaderKeepsLog: "removed entries from its log while it was leader"
    case .senderIsLeader: "acted as leader while it was not the leader"
    case .messageOfCurrentTerm: "sent a message with the wrong term"
    case .entriesSentAreOwn: "sent a request that does not match its own log"
    case .leaderCommitIsOwn: "announced a higher commit index than its own"
    case .entriesWereSent: "had an entry that its leader's requests do not explain"
    case .acceptNeedsPrevious: "accepted a request although it lacked the preceding entry"
    case .entriesContiguous: "appended an entry at the wrong index"
    case .logAfterAccept: "did not store the entries as its leader sent them"
    case .truncateOnlyOnConflict: "removed entries without a conflict"
    case .committedNotTruncated: "deleted a committed entry"
    case .acknowledgesOnlyVerified: "acknowledged entries that it had not verified and stored"
    case .commitDoesNotFall: "lowered its commit index"
    case .commitWithinLog: "committed beyond the end of its log"
    case .commitNeedsQuorum: "committed an entry that no quorum had acknowledged"
    case .commitNeedsCurrentTerm: "committed an entry of an earlier term"
    case .commitNeedsCause: "committed an entry that its leader had not confirmed"
    case .followerCommitBound: "committed further than its leader's requests allow"
    case .appliedWithinCommit: "applied an entry beyond its commit index"
    case .appliedInOrder: "applied entries out of order"
    case .snapshotIsCommitted: "had a snapshot beyond its commit index"
    case .snapshotIsOwn: "had a snapshot that does not match its log"
    case .installIsExplained: "installed a snapshot without a matching request"
    case .installKeepsWhatFollows: "deleted matching entries when it installed a snapshot"
    case .restartKeepsTerm: "forgot its term when it restarted"
    case .restartKeepsVote: "forgot its vote when it restarted"
    case .restartKeepsLog: "did not keep its log in a restart"
    case .changeIsOneStep: "changed more than one voter at once"
    case .changeWaitsForCommit: "began a membership change before the previous one was committed"
    case .changeNeedsOwnCommit: "began a membership change before it had committed an entry in its term"
    case .configurationIsLatest: "did not use the latest configuration in its log"
    case .transferTargetIsCaughtUp: "transferred its leadership too early"
    case .messageWasSent: "received a message that was never sent"
    case .matchWasAcknowledged: "raised matchIndex beyond what the follower acknowledged"
    case .matchWithinLog: "raised matchIndex beyond the end of its own log"
    case .matchDoesNotFall: "lowered the matchIndex of a follower"
    case .nextAboveMatch: "set nextIndex to an entry that the follower already had"
    case .heartbeatCommitWithinMatch: "told a follower to commit unacknowledged entries"
    case .countedVotesArrived: "counted a vote that it had not received in its term"
    case .readNeedsOwnCommit: "chose a read index before it had committed an entry in its term"
    case .readIndexCoversCommit: "chose a read index below its commit index"
    case .readNeedsQuorum: "served a read without confirming its leadership"
    case .readWaitsForApply: "served a read before it had applied the read index"
    case .removedLeaderStepsDown: "remained leader after it committed its own removal"
    case .transferStopsCommands: "accepted a command during a leadership transfer"
    case .transferCampaignWasAsked: "obeyed a TimeoutNow request from an earlier term"
    case .acknowledgedEntryIsKept: "lost an entry that it had acknowledged"
    case .acknowledgesOnlyStored: "acknowledged an entry before it had stored it"
    case .commandIsApplied: "skipped a command that another server applied"
    case .installKeepsTerm: "recorded the wrong term for a snapshot"
    case .staleRequestIsRejected: "accepted a request from a term that it had already left"
    case .responseOfRequestTerm: "replied with an outdated term"
    case .requestOfOneTerm: "mixed the state of two terms in one request"
    }
  }
}
