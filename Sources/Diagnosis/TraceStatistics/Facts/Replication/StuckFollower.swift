package import TraceCore
package import TraceEvidence

/// A follower that kept rejecting AppendEntries.
package struct StuckFollower: ServerFact {
  package var server: ServerID
  package var leader: ServerID
  var run: AppendRejections.Run
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let previous = run.previous.map { ", whose prevLogIndex never went below \($0)" } ?? ""
    let log = run.lastIndex.map { " Its log stayed at index \($0)." } ?? ""
    return
      "\(words.name(server)) rejected \(words.grouped(run.rejections.count)) consecutive AppendEntries from \(words.name(leader))"
      + "\(words.duration(duration, after: "in"))\(previous).\(log)"
  }
}
