/// How far a leader got with the last entry that its requests show.
///
/// It blames nobody, and is what remains to be said if a test fails for lack of agreement and no step is missing.
package struct LatestEntry: Sendable {
  /// What the leader last heard from a follower while it was in office.
  package enum Answer: Hashable, Sendable {
    case acknowledged
    /// The follower accepted a request that ends earlier, or whose end is unknown.
    case accepted(through: LogIndex?)
    case rejected(previous: LogIndex?)
    case none
  }

  package struct Follower: Sendable {
    package var server: ServerID
    package var answer: Answer
    /// The receipt of the answer, or else the last request.
    package var line: SourcePosition
  }

  package var leader: ServerID
  package var term: Term
  package var index: LogIndex
  package var entryTerm: Term?
  /// The first request that reaches the entry.
  package var line: SourcePosition
  /// The highest leaderCommit.
  package var commit: LogIndex?
  package var followers: [Follower] = []
}
