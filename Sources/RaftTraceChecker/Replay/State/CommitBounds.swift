/// How far a server may have committed in any of its processes, by its messages.
struct CommitBounds {
  /// The highest commit index that a leader or a start has given the server; it may have compacted its log up to there.
  private(set) var learned = LogIndex.zero
  /// The line that raised `learned` last, and the highest value in any other line.
  @Indirect private var source: (position: SourcePosition, otherwise: LogIndex)?
  /// How far the requests of earlier terms, snapshots and starts allow it to commit.
  var settled = LogIndex.zero
  /// The highest index that it may have committed as leader, and so compacted.
  var own = LogIndex.zero
  /// The highest commit index that any of its processes has shown.
  var highest = LogIndex.zero
  /// The highest commit index whose cause was tested.
  var checked = LogIndex.zero
  /// No entry from this index on was committed before the trace began.
  var firstNewIndex = LogIndex(.max)

  mutating func learn(commit: LogIndex, at position: SourcePosition) {
    if commit > learned {
      source = (position, learned)
      learned = commit
    } else if let otherwise = source?.otherwise, commit > otherwise {
      source?.otherwise = commit
    }
  }

  /// The highest commit index that the server may have learned from any line but that of a request.
  func learned(besides request: OpenRequest) -> LogIndex {
    source.flatMap { $0.position == request.line.position ? $0.otherwise : nil } ?? learned
  }
}
