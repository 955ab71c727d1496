package import TraceCore
package import TraceEvidence

/// A follower that kept rejecting AppendEntries.
package struct StuckFollower: ServerFact {
  package var server: ServerID
  package var leader: ServerID
  package var term: Term?
  /// The lowest prevLogIndex that the leader tried.
  package var lowestPrevious: LogIndex?
  package var lastIndex: LogIndex?
  package var count: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let previous = lowestPrevious.map { ", whose prevLogIndex never went below \($0)" } ?? ""
    let log = lastIndex.map { " Its log stayed at index \($0)." } ?? ""
    return
      "\(words.name(server)) rejected \(words.grouped(count)) consecutive AppendEntries from \(words.name(leader))"
      + "\(words.duration(duration, after: "in"))\(previous).\(log)"
  }
}
