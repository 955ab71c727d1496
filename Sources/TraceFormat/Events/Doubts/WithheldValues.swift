/// The values of a printed state that would break a rule, unless a `Habit` of the program explains them.
///
/// They are kept out of the event's observation, so that nothing takes them for facts. The record of terms judges them
/// after the last line, when the habits are decided.
package struct WithheldValues: Hashable, Sendable {
  /// A vote that differs from an earlier one of its term, or repeats that of the previous term.
  package var votedFor: Observed<ServerID?> = .unknown
  package var repeatsOldVote = false
  /// A commit index below one that the server has shown before.
  package var commitIndex: Observed<LogIndex> = .unknown

  package init() {}

  package var isEmpty: Bool { !votedFor.isKnown && !commitIndex.isKnown }
}
