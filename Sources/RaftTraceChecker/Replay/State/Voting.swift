/// The latest votes of a process, and the latest request for one.
struct Voting {
  /// The latest term in which it has voted.
  var votedTerm: Term?
  /// The latest term in which it has voted for itself.
  var ownVoteTerm: Term?
  /// Only in a program that logs every request.
  var request: Ballot?
}
