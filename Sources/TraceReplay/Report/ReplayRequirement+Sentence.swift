extension ReplayRequirement {
  /// The requirement in one sentence, lower case at the start and without a full stop, to follow a dash.
  public var sentence: String {
    switch self {
    case .termDoesNotFall: "no step lowers a server's term"
    case .termIsExplained:
      "a server's term increases only to that of a received message, or by one when it campaigns"
    case .higherTermIsAdopted:
      "a server that handles a message of a higher term adopts that term and becomes follower"
    case .campaignerIsFollowerOrCandidate: "a leader does not campaign"
    case .campaignerIsVoter: "only a voter campaigns"
    case .candidateRaisesTerm: "a campaign raises the candidate's term by one"
    case .ownVoteInCampaign: "a candidate votes for itself"
    case .senderIsCandidate: "only a candidate asks for votes"
    case .requestShowsOwnLog: "a candidate's vote request reports its own last log entry"
    case .voteIsAsked:
      "a server votes only for a candidate whose vote request it received in that term, or for itself when it campaigns"
    case .voteIsKept: "a server casts at most one vote per term"
    case .voteLogUpToDate: "a vote goes to a candidate whose log is at least as up-to-date as the voter's"
    case .grantNeedsVote: "a server that grants a vote has recorded that vote"
    case .leaderWasCandidate: "only a candidate becomes leader"
    case .leaderHasVotes: "a candidate becomes leader with the votes of a quorum of its configuration"
    case .candidateYieldsToLeader: "a candidate that hears from the leader of its term becomes follower"
    case .onlyLeaderAppends: "only a leader creates new entries"
    case .entryOfCurrentTerm: "a leader creates entries with its current term"
    case .leaderKeepsLog: "a leader only appends to its log"
    case .senderIsLeader: "only a leader sends entries, heartbeats and snapshots"
    case .messageOfCurrentTerm: "a server's messages carry its term"
    case .entriesSentAreOwn:
      "the entries that a leader sends, and their prevLogIndex and prevLogTerm, match its log"
    case .leaderCommitIsOwn: "a leader never sends a commit index greater than its own"
    case .entriesWereSent: "a follower's log changes only through a request or a snapshot from its leader"
    case .acceptNeedsPrevious: "a follower accepts entries only if its log contains the preceding entry"
    case .entriesContiguous: "a new entry directly follows the last entry"
    case .logAfterAccept: "a follower that accepts a request stores its entries after prevLogIndex"
    case .truncateOnlyOnConflict:
      "a follower removes entries only if they conflict with an entry in a request"
    case .committedNotTruncated: "no server removes an entry that it knows to be committed"
    case .acknowledgesOnlyVerified:
      "a follower acknowledges only entries that a request from its leader verified or contained"
    case .commitDoesNotFall: "no step lowers a server's commit index while it runs"
    case .commitWithinLog: "a server commits only entries that are in its log"
    case .commitNeedsQuorum:
      "a leader commits only entries that a quorum of its configuration has acknowledged"
    case .commitNeedsCurrentTerm: "a leader advances its commit index only to an entry of its own term"
    case .commitNeedsCause: "a follower commits only entries that its leader reports as committed"
    case .followerCommitBound: "a follower commits no further than leaderCommit and the request's last entry"
    case .appliedWithinCommit: "a server applies only entries that it knows to be committed"
    case .appliedInOrder: "a server applies entries one by one in log order"
    case .snapshotIsCommitted: "a snapshot covers only committed entries"
    case .snapshotIsOwn: "a leader sends only its own snapshot"
    case .installIsExplained: "a server installs only a snapshot that its leader sent it"
    case .installKeepsWhatFollows:
      "a server whose log agrees with a snapshot keeps the entries after it"
    case .changeIsOneStep:
      "a membership change adds or removes one voter, or goes through a joint configuration"
    case .changeWaitsForCommit: "a leader starts a membership change only after the previous one is committed"
    case .changeNeedsOwnCommit:
      "a leader starts a membership change only after it has committed an entry in its term"
    case .configurationIsLatest: "a server uses the latest configuration in its log"
    case .transferTargetIsCaughtUp: "a leader transfers leadership only to a server that has its whole log"
    case .restartKeepsTerm: "a server restarts with the term that it had on disk"
    case .restartKeepsVote: "a server restarts with the vote that it had on disk"
    case .restartKeepsLog: "a server restarts with the entries that it had on disk"
    case .messageWasSent: "every received message was sent"
    }
  }
}
