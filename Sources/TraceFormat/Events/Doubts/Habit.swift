/// Something that some safe programs do, and that looks like a fault in their lines.
///
/// A rule that such a habit could mislead asks `Habits` whether this program may have it.
package enum Habit: CaseIterable, Sendable {
  // The field of the vote

  /// A follower stores its leader as its vote.
  case followerNamesLeader
  /// A server stores the leader from which it learns of a new term as its vote.
  case namesLeaderInNewTerm
  /// A candidate stores the leader to which it yields as its vote.
  case candidateNamesLeader
  /// A server still shows its vote after the term of that vote has ended.
  case keepsVoteInNewTerm
  /// A server clears a vote within its term, and gives no other.
  case clearsVote
  /// A candidate gives up its own vote.
  case withdrawsOwnVote

  // The field of the role

  /// A server shows the role of a candidate while it only asks for pre-votes (dissertation §9.6).
  case callsPreCandidateCandidate

  // Restarts

  /// A server restarts without a line that says so.
  case restartsWithoutMark
  /// A server stores its commit index, so that its lines need not show a restart at all.
  case keepsCommitInRestart
  /// A restart loses a term that no other server has seen yet.
  case losesUnsentTerm
  /// A restart loses a vote that its candidate has not received yet.
  case losesUnsentVote
  /// A restart loses entries that the server has not acknowledged yet.
  case losesUnsentEntries

  // Logs and members

  /// A server compacts its log, and no field says where the rest begins.
  case compactsSilently
  /// The members change without a line.
  case changesMembersSilently

  // The time of a line

  /// A file has the copy of an entry before its creation, so that its order says nothing.
  case mixesUpLines
  /// One server's lines may reach the file after later lines of the others.
  case printsLate
  /// The line of an append or of a message is written after the term has changed.
  case recordsAfterTermChange
  /// A line may show several steps, or leave out a new term.
  case joinsSteps

  /// Whether only the time of a write to disk could confirm that the program lacks it.
  package var dependsOnDisk: Bool {
    self == .losesUnsentTerm || self == .losesUnsentVote || self == .losesUnsentEntries
  }
}
