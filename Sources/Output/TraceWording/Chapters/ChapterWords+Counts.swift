package import RaftTraceChecker
import TraceFormat

/// What there is no room to tell.
extension ChapterWords {
  /// The lines of a folded chapter, or the one that follows the facts of a shortened chapter.
  func counts(of chapter: Chapter) -> [Line] {
    let counts = chapter.rest
    let others = Numerals.list(Self.faults(in: counts) + Self.repairs(in: counts), "and")
    guard chapter.isFolded else { return others.isEmpty ? [] : [Line(text: "Left out above: \(others)")] }
    let elections = counts.terms.map { terms in
      let won = "\(Numerals.count(counts.elections, "election")), won by \(names(counts.leaders))"
      return Line(text: "\(Self.terms(terms).withCapital): \(won)", isOpening: true)
    }
    let commits = counts.committed.map { Line(text: Self.commit(of: $0)) }
    let hasSetback = counts.faults + counts.losses > 0
    return elections.asList + commits.asList
      + (others.isEmpty ? [] : [Line(text: others, isSetback: hasSetback)])
  }

  /// The same counts as one line; nil if there are none.
  package func joinedCounts(of chapter: Chapter) -> String? {
    String(joining: counts(of: chapter).map(\.text), with: "; ")
  }

  static func faults(in counts: ChapterCounts) -> [String] {
    [
      count(counts.crashes, "crash", "crashes"),
      count(counts.stops, "stop", "stops"),
      count(counts.partitions, "partition", "partitions"),
      count(counts.memberChanges, "change of membership", "changes of membership"),
    ].compactMap(\.self)
  }

  private static func repairs(in counts: ChapterCounts) -> [String] {
    [
      count(counts.restarts, "restart", "restarts"),
      count(counts.reconnections, "reconnection", "reconnections"),
      count(counts.vainEntries, "entry that is never committed", "entries that are never committed"),
      count(counts.losses, "truncated log", "truncated logs"),
      count(counts.snapshots, "installed snapshot", "installed snapshots"),
      count(counts.catchUps, "catch-up", "catch-ups"),
    ].compactMap(\.self)
  }

  private static func count(_ number: Int, _ one: String, _ many: String) -> String? {
    number > 0 ? Numerals.count(number, one, many) : nil
  }
}
