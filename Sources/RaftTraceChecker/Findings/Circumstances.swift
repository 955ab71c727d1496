/// What the states around a wrong step add to its values.
package struct Circumstances: Hashable, Sendable {
  /// A line which speaks against a habit that would explain the step.
  package struct Answer: Hashable, Sendable {
    package let habit: Habit
    package let line: SourcePosition
    /// The number of steps that speak against it together.
    package let occasions: Int
  }

  /// The indices that the step adds, removes or commits.
  package internal(set) var indices: ClosedRange<LogIndex>?
  package internal(set) var answers: [Answer] = []
  /// Whether the server's volatile state is reset at this step, although no line marks a restart.
  package internal(set) var seemsRestarted = false
  /// Whether the server loses an entry that it had committed itself.
  package internal(set) var losesOwnCommit = false
  /// The candidate for which the server votes after it has lost its vote.
  package internal(set) var laterVote: ServerID?
  /// The followers with another entry at a committed index, whose false acknowledgements would have made a quorum.
  package internal(set) var staleHolders: [ServerID] = []
  /// Whether nothing in the run says if the leader has miscounted, or one of those followers has misled it.
  var mayBeMisled = false
  /// The commit and the elections through which the step has done damage.
  var decisions: [Witness] = []
  /// How many servers were taken for the voters, if the step is only suspected.
  package internal(set) var assumedVoterCount = 0
}
