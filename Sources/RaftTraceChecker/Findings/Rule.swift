/// A requirement that a step of Raft must meet.
///
/// Its definition answers one question: can a run that breaks only this rule break safety? If it can, it has a `harm`, and
/// breaking the rule is a violation. If it cannot, it has a `harmlessness`, and breaking the rule is a deviation. A rule
/// with both has a harmless form, which the code that tests it marks as `Gravity.harmless`. Where the trace
/// leaves the form open, or the step is a `RiskyStep`, the code uses `Gravity.inDoubt`, and no report calls the step safe.
///
/// Each `harmlessness` is the core of a proof, for runs that keep all other rules. `RuleSearchTests` covers those about terms, roles,
/// votes and logs: its servers may enter any later term, step down, vote for themselves and remove what their leader lacks at any time.
public enum Rule: String, CaseIterable, Hashable, Sendable {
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
  case matchWasAcknowledged
  case matchWithinLog
  case matchDoesNotFall
  case nextAboveMatch
  case heartbeatCommitWithinMatch
  case countedVotesArrived
  case readNeedsOwnCommit
  case readIndexCoversCommit
  case readNeedsQuorum
  case readWaitsForApply
  case removedLeaderStepsDown
  case transferStopsCommands
  case transferCampaignWasAsked
  case acknowledgedEntryIsKept
  case staleRequestIsRejected
  case responseOfRequestTerm
  case requestOfOneTerm
  case installKeepsTerm
  case acknowledgesOnlyStored
  case commandIsApplied

  /// The name in JSON, which `raft-trace explain` and the options accept.
  public var name: String { rawValue }

  /// The requirement in one sentence, lower case at the start and without a full stop.
  public var sentence: String { definition.sentence }

  /// The requirement in the names of Figure 2: i is the server, j a follower, and ′ marks a value after the step.
  public var formula: String { definition.formula }

  /// The section of the paper or the dissertation, such as "Raft §5.2".
  public var reference: String { definition.reference }

  /// How the value in the trace must relate to the expected one.
  package var relation: ReplayRelation { definition.relation }

  /// The step of Raft that has this requirement.
  package var step: RaftStep { definition.step }

  /// How a run that breaks only this rule can break safety; nil if it cannot.
  public var harm: String? { definition.harm }

  /// Why one form of breaking this rule cannot break safety; nil if every form can.
  public var harmlessness: String? { definition.harmlessness }

  /// When a form that can break safety is only a warning.
  package var tolerance: String? { definition.tolerance }

  package var hasDeviations: Bool { harmlessness != nil || tolerance != nil }

  /// The dialect parameter that accepts a deviation from this rule in a complete trace.
  package var dialectParameter: String? { definition.dialectParameter }

  /// Whether a trace may need a leader's or candidate's volatile state to show that the rule is broken.
  package var needsVolatileState: Bool { definition.needsVolatileState }

  /// The leader's variable for a follower that the requirement constrains, if it is about replication progress.
  package var progressVariable: String? { definition.progressVariable }

  /// The file of the replay that states the requirement, from the package's root.
  package var sourceFile: String { "Sources/RaftTraceChecker/Rules/Messages/\(definition.file).swift" }

  /// The function that both the replay and the model call to evaluate the requirement, if there is one.
  package var sharedCondition: (function: String, file: String)? {
    guard let function = definition.sharedCondition else { return nil }
    let type = function == "majority" ? "Quorum" : "RaftCondition"
    return (function, "Sources/TraceFormat/Events/Vocabulary/\(type).swift")
  }
}
