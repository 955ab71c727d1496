/// The rules that the first release of the replay tested.
///
/// This list is closed, so that a switch over it stays exhaustive. Prefer `ReplayRule`, which has every rule.
public enum ReplayRequirement: String, CaseIterable, Hashable, Sendable {
  case termDoesNotFall
  case termIsExplained
  case higherTermIsAdopted

  case campaignerIsFollowerOrCandidate
  case campaignerIsVoter
  case candidateRaisesTerm
  case ownVoteInCampaign
  case senderIsCandidate
  case requestShowsOwnLog

  case voteIsAsked
  case voteIsKept
  case voteLogUpToDate
  case grantNeedsVote

  case leaderWasCandidate
  case leaderHasVotes
  case candidateYieldsToLeader

  case onlyLeaderAppends
  case entryOfCurrentTerm
  case leaderKeepsLog

  case senderIsLeader
  case messageOfCurrentTerm
  case entriesSentAreOwn
  case leaderCommitIsOwn

  case entriesWereSent
  case acceptNeedsPrevious
  case entriesContiguous
  case logAfterAccept
  case truncateOnlyOnConflict
  case committedNotTruncated
  case acknowledgesOnlyVerified

  case commitDoesNotFall
  case commitWithinLog
  case commitNeedsQuorum
  case commitNeedsCurrentTerm
  case commitNeedsCause
  case followerCommitBound

  case appliedWithinCommit
  case appliedInOrder

  case snapshotIsCommitted
  case snapshotIsOwn
  case installIsExplained
  case installKeepsWhatFollows

  case restartKeepsTerm
  case restartKeepsVote
  case restartKeepsLog

  case changeIsOneStep
  case changeWaitsForCommit
  case changeNeedsOwnCommit
  case configurationIsLatest

  case transferTargetIsCaughtUp

  case messageWasSent
}

extension ReplayRequirement {
  /// The step that makes the requirement; its rule is a file of `RaftModel`.
  public var step: ReplayStep {
    guard let step = ReplayStep(rawValue: ReplayRule(self).stepName) else {
      preconditionFailure("ReplayStep lacks the step of \(self)")
    }
    return step
  }

  /// As `ReplayRule.sentence`.
  public var sentence: String { ReplayRule(self).sentence }
  /// As `ReplayRule.reference`.
  public var reference: String { ReplayRule(self).reference }
  /// As `ReplayRule.formula`.
  public var formula: String { ReplayRule(self).formula }
  /// As `ReplayRule.relation`.
  public var relation: ReplayRelation { ReplayRule(self).relation }
}

extension ReplayRule {
  public init(_ requirement: ReplayRequirement) {
    guard let entry = RuleTable(rawValue: requirement.rawValue) else {
      preconditionFailure("RuleTable lacks \(requirement)")
    }
    self.init(entry: entry)
  }

  /// The same rule as a case of the closed list, or the most similar case if the list lacks it.
  public var requirement: ReplayRequirement {
    guard let requirement = ReplayRequirement(rawValue: name) ?? entry.row.releasedAs else {
      preconditionFailure("the row of \(name) in RuleTable lacks releasedAs")
    }
    return requirement
  }
}

extension NearMiss {
  public init(_ requirement: ReplayRequirement, expected: ReplayValue? = nil, found: ReplayValue? = nil) {
    self.init(of: ReplayRule(requirement).entry, expected: expected, found: found)
  }

  /// The requirement as a case of the closed list, or the most similar case; `rule` is always exact.
  public var requirement: ReplayRequirement {
    get { rule.requirement }
    set { rule = ReplayRule(newValue) }
  }
}
