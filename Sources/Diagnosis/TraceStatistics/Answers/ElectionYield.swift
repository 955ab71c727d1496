import TraceEvents
import TraceHistory

/// Reports how much the log grew across elections, from the last entries that votes show.
///
/// Raft §5.4.1, §8: a new leader appends a no-op entry, so a term without entries had no leader that reached a follower.
struct ElectionYield {
  /// Over fewer terms, a log that does not grow may only mean an idle cluster.
  private static let termMinimum: UInt64 = 3

  private let group: GroupRecord
  private let sightings: [LogSighting]
  /// The terms from which some log has an entry.
  let termsOfEntries: Set<Term>

  init(_ group: GroupRecord) {
    self.group = group
    let all = LogSighting.all(group.servers)
    termsOfEntries = Set(all.lazy.map(\.end.term))
    sightings = group.termsWentBack ? [] : all
  }

  /// Detects a series of leaders, from `term` on, that appended no more than their no-op entries.
  func progress(since term: Term) -> SlowLogGrowth? {
    let later = sightings.drop { $0.term < term }
    // Compare the newest log in the first election with the newest log in any. Growth of at most one entry per term is
    // explained by the no-op entries alone.
    guard let first = later.prefix(while: { $0.term == later.first?.term }).max(by: { $0.end < $1.end }),
      let last = later.max(by: { $0.end < $1.end }), last.end.index > first.end.index,
      case let terms = last.end.term.rawValue - first.end.term.rawValue, terms >= Self.termMinimum,
      case let growth = last.end.index.rawValue - first.end.index.rawValue, growth <= terms
    else { return nil }
    return SlowLogGrowth(
      first: first.term, last: last.term, firstIndex: first.end.index, lastIndex: last.end.index,
      lines: [first.line, last.line])
  }

  /// The longest run of terms, ending at an election, from which several servers have no entries.
  var emptyTerms: TermsWithoutEntries? {
    let elections = Set(sightings.lazy.map(\.term)).sorted()
    let led = Set(group.leaderTerms.map(\.term))
    var earlierLed = led.sorted()[...]
    var lastLed = Term.zero
    return elections.compactMap { term -> TermsWithoutEntries? in
      let logs = sightings[sightings.partitioningIndex { $0.term >= term }...].prefix { $0.term == term }
      while let next = earlierLed.first, next < term { lastLed = earlierLed.removeFirst() }
      let servers = logs.map(\.server).uniqued
      guard servers.count > 1, let newest = logs.max(by: { $0.end < $1.end }), newest.end.term < term
      else { return nil }
      // No server in this election has an entry after the term `before`, and no leader is known between the two. The
      // election's own term counts only if nobody won it.
      let before = max(newest.end.term, lastLed).rawValue
      let last = term.rawValue - (led.contains(term) ? 1 : 0)
      guard last - before >= Self.termMinimum else { return nil }
      return TermsWithoutEntries(
        servers: servers.sorted(by: group.isBefore), first: Term(before + 1), last: Term(last),
        lines: [newest.line])
    }.max { $0.count < $1.count }
  }
}
