package import RaftModel

/// A mutant that is safe, but fails to take a step that Raft requires.
///
/// No invariant detects it. It shows only in a run with timers, which the model does not have; so the rules of the election
/// timer are stated here.
package protocol ProgressMutation: RaftRules {
  init(options: ModelOptions)

  /// Whether AppendEntries from the current leader resets the election timer.
  var resetsTimerOnAppendEntries: Bool { get }
  var randomizesTimeout: Bool { get }
}

extension ProgressMutation {
  package var resetsTimerOnAppendEntries: Bool { true }
  package var randomizesTimeout: Bool { true }

  /// Correct Raft with the same options.
  var raft: Raft { Raft(options: options) }
}

extension MutationCatalogue {
  package static let progress: [any ProgressMutation.Type] = [
    HandlerNeverReturns.self, FollowerNeverCampaigns.self, VoteNeedsLongerLog.self, VoteKeptInNewTerm.self,
    OneVoteTooMany.self, FixedTimeout.self, TimerNotReset.self, HeartbeatsStop.self, NextIndexNotLowered.self,
    RejectsAtEndOfLog.self, EntriesNotSent.self, OneAcknowledgementTooMany.self, FollowerIgnoresCommit.self,
    NeverApplies.self,
  ]
}
