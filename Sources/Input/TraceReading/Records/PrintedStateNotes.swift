/// What the reader of printed states has decided from the data, and what it has left out.
package struct PrintedStateNotes: Hashable, Sendable {
  /// What was added to the program's indices, so that they count from 1.
  package var indexShift = 0
  /// What was added to its terms, so that no leader has term 0.
  package var termShift = 0
  package var hasSentinel = false
  package var isCompacted = false
  /// Whether the commit index may count from 0 or from 1.
  package var isCommitOpen = false
  package var lacksEntryTerms = false
  package var hidesCommands = false
  package var hasVotes = false
  /// Whether a log that is shorter than its commit index was taken to be whole, because nothing shows a compaction.
  package var takesShortLogAsWhole = false
  /// The number that was taken for the role of leader.
  package var leaderCode: Int?
  /// A second key that could have the meaning of one that was read.
  package var rival: NamedField?
  /// A key of entries whose values differ between the servers, and are not compared.
  package var localKey: String?
  /// A key such as `seed` that was not taken for a Raft group, because each server has its own.
  package var ownSeedKey: String?
  /// The key of the applied index, if it is mostly one beyond the commit index and so names the next entry to apply.
  package var nextAppliedKey: String?
  /// A key such as `state` that was not taken for the role, because it holds the state machine.
  package var stateMachineKey: String?
  /// A key such as `peers` that was taken for the voters, but may list other servers.
  package var guessedVotersKey: String?
  /// A line whose compaction changes the term of an entry, so that the first elements of logs are not compared.
  package var otherPlaceholderLine: Int?
  /// The last line, if it has no newline and its last value was left out.
  package var cutLine: Int?
  /// The lines about Raft that are no states.
  package private(set) var otherLineCount = 0
  package private(set) var firstOtherLine: Int?

  package init() {}

  package mutating func noteOtherLine(_ line: Int) {
    otherLineCount += 1
    firstOtherLine = firstOtherLine ?? line
  }
}
