extension ReplayRequirement {
  /// The files of the replay that check the requirement, from the package's root.
  package var sourceFiles: [String] {
    let names: [String] =
      switch self {
      case .termDoesNotFall, .termIsExplained, .higherTermIsAdopted, .campaignerIsVoter: ["ReplayTerms"]
      case .campaignerIsFollowerOrCandidate, .candidateRaisesTerm: ["ReplayRoles", "ReplayTerms"]
      case .ownVoteInCampaign, .voteIsAsked, .voteIsKept, .voteLogUpToDate: ["ReplayVotes"]
      case .senderIsCandidate, .requestShowsOwnLog, .grantNeedsVote, .senderIsLeader, .entriesSentAreOwn,
        .leaderCommitIsOwn, .acknowledgesOnlyVerified, .transferTargetIsCaughtUp:
        ["ReplaySending"]
      case .leaderWasCandidate, .leaderHasVotes, .candidateYieldsToLeader: ["ReplayRoles"]
      case .onlyLeaderAppends: ["ReplayEntries", "ReplayLog", "ReplayMembership"]
      case .entryOfCurrentTerm, .leaderKeepsLog, .entriesWereSent, .truncateOnlyOnConflict:
        ["ReplayEntries", "ReplayLog"]
      case .messageOfCurrentTerm: ["ReplaySending", "ReplayVotes"]
      case .acceptNeedsPrevious, .logAfterAccept: ["ReplayEntries", "ReplayLog", "ReplaySending"]
      case .entriesContiguous, .committedNotTruncated: ["ReplayEntries"]
      case .commitDoesNotFall: ["ReplayCommit", "ReplaySnapshots"]
      case .commitWithinLog, .commitNeedsQuorum, .commitNeedsCurrentTerm, .commitNeedsCause,
        .followerCommitBound, .appliedWithinCommit, .appliedInOrder:
        ["ReplayCommit"]
      case .snapshotIsCommitted, .snapshotIsOwn: ["ReplaySending", "ReplaySnapshots"]
      case .installIsExplained: ["ReplaySnapshots"]
      case .installKeepsWhatFollows: ["ReplayLog"]
      case .restartKeepsTerm, .restartKeepsVote, .restartKeepsLog: ["ReplayAnswers", "ReplayRestart"]
      case .changeIsOneStep, .changeWaitsForCommit, .changeNeedsOwnCommit, .configurationIsLatest:
        ["ReplayMembership"]
      case .messageWasSent: ["ReplayReceiving"]
      }
    return names.map { "Sources/TraceReplay/Rules/\($0).swift" }
  }

  /// The file that checks the requirement in server logs, from the package's root; nil if they are not checked for it.
  package var partialSourceFile: String? {
    let name: String? =
      switch self {
      case .termDoesNotFall, .termIsExplained, .candidateRaisesTerm: "PartialTerms"
      case .voteIsAsked, .voteIsKept: "PartialVotes"
      case .candidateYieldsToLeader, .leaderKeepsLog, .senderIsLeader, .senderIsCandidate,
        .leaderWasCandidate, .leaderHasVotes, .campaignerIsFollowerOrCandidate:
        "PartialRoles"
      default: nil
      }
    return name.map { "Sources/TraceReplay/Partial/\($0).swift" }
  }
}
