import RaftModel
import TraceFormat

/// A circumstance of a faulty step that Raft ignores but that may have misled the implementation.
enum PossibleCause: Hashable, Sendable {
  /// A learner voted or acknowledged.
  case supportOfLearner
  /// A server outside the configuration voted or acknowledged.
  case supportOfOutsider
  /// A supporter responded more than once.
  case repeatedResponse
  /// A server that is not a supporter refused.
  case refusal
  /// A response of an earlier term arrived in this term.
  case lateResponse
  /// A server supported an earlier campaign or an earlier leadership.
  case supportInEarlierTerm
  /// A server granted a pre-vote but no vote.
  case preVote
  case configurationHasLearners
  case configurationIsUncommitted
  case quorumInPreviousConfiguration
  /// A quorum holds the entry before the one that the leader commits.
  case quorumForPreviousIndex
  /// The candidate's log is not up to date, but it reaches the voter's commit index.
  case candidateReachesCommitIndex
  case restartInTerm
  /// The log has a snapshot, and the step depends on the part of the log that it replaces.
  case snapshot
  /// A wrong index is one more or one less than the right one.
  case offByOne
  /// A wrong index is the last index of the server's log.
  case endOfLog

  /// The possible causes of a step, apart from those that `QuorumTally` finds.
  static func all(of step: ExaminedStep, affecting aspects: Set<FaultEffect.Aspect>) -> Set<PossibleCause> {
    var all = ofAcknowledgement(step)
    if dependsOnSnapshot(step, aspects) { all.insert(.snapshot) }
    guard let request = step.received, [.requestVoteRequest, .preVoteRequest].contains(request.kind) else {
      return all
    }
    if request.lastLog < step.before.lastLog, request.lastLog.index >= step.before.commitIndex {
      all.insert(.candidateReachesCommitIndex)
    }
    if step.past.hasRestartedInTerm, request.term == step.before.currentTerm { all.insert(.restartInTerm) }
    return all
  }

  private static func ofAcknowledgement(_ step: ExaminedStep) -> Set<PossibleCause> {
    guard let request = step.appendRequest,
      let response = step.sentMessages.first(where: { $0.kind == .appendEntriesResponse && $0.success }),
      response.matchIndex != request.lastNewIndex
    else { return [] }
    var all: Set<PossibleCause> = []
    if response.matchIndex == request.lastNewIndex.next || response.matchIndex.next == request.lastNewIndex {
      all.insert(.offByOne)
    }
    if response.matchIndex == step.after.log.lastIndex { all.insert(.endOfLog) }
    return all
  }

  private static func dependsOnSnapshot(_ step: ExaminedStep, _ aspects: Set<FaultEffect.Aspect>) -> Bool {
    let log = step.before.log
    let end = log.snapshot.position.index
    guard end > .zero else { return false }
    if case .restart = step.action { return !aspects.isDisjoint(with: [.log, .commitIndex, .lastApplied]) }
    return (step.sentMessages + [step.received].compactMap { $0 }).contains { packet in
      switch packet.kind {
      case .requestVoteRequest, .preVoteRequest: log.count == 0
      case .appendEntriesRequest: packet.prevLog.index <= end
      case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotRequest,
        .installSnapshotResponse, .timeoutNow:
        false
      }
    }
  }
}
