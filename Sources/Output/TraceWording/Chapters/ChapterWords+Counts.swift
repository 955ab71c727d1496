package import RaftTraceChecker
import TraceFormat

/// What there is no room to tell.
extension ChapterWords {
  /// The line of a folded chapter, or the one that follows the facts of a shortened chapter; nil if nothing is left out.
  func joinedCounts(of chapter: Chapter) -> String? {
    guard !chapter.isFolded else {
      return String(joining: clauses(counting: chapter.rest), with: "; ")?.withCapital
    }
    return Self.disturbances(in: chapter.rest).map { "Left out above: \($0)" }
  }

  /// The elections, the commits and the rest, one clause for each.
  package func clauses(counting counts: ChapterCounts) -> [String] {
    let elections = counts.terms.map { terms in
      let won = "\(Numerals.count(counts.elections, "election")), won by \(names(counts.leaders))"
      return "\(Self.terms(terms)): \(won)"
    }
    return elections.asList + counts.committed.map(Self.commit).asList + Self.disturbances(in: counts).asList
  }

  private static func disturbances(in counts: ChapterCounts) -> String? {
    let all = faults(in: counts) + repairs(in: counts)
    return all.isEmpty ? nil : Numerals.list(all, "and")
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
