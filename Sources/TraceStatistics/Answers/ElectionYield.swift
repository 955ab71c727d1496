import TraceCore

/// Tells what came of elections, by the ends of logs that votes show.
///
/// Raft §5.4.1, §8: a new leader appends an empty entry, so a term without one had no leader that reached anybody.
struct ElectionYield {
  /// Over fewer terms a log that does not grow is that of an idle cluster.
  private static let termMinimum: UInt64 = 3

  private let group: GroupHistory
  private let sightings: [LogSighting]

  init(_ group: GroupHistory) {
    self.group = group
    // Where terms went back, one number stands for several.
    sightings = group.leaderTerms.last?.turn ?? 0 > 0 ? [] : LogSighting.all(group.servers)
  }

  /// That leaders came and went from a term on, and left no more than their own empty entries.
  func progress(since term: Term) -> Finding? {
    let later = sightings.filter { $0.term >= term }
    guard let first = later.prefix(while: { $0.term == later[0].term }).max(by: { $0.end < $1.end }),
      let last = later.max(by: { $0.end < $1.end }), last.end.index > first.end.index,
      case let terms = last.end.term.rawValue - first.end.term.rawValue, terms >= Self.termMinimum,
      case let growth = last.end.index.rawValue - first.end.index.rawValue, growth <= terms
    else { return nil }
    return Finding(.noProgress) {
      ($0.earlierTerm, $0.term) = (first.term, last.term)
      ($0.earlierIndex, $0.index) = (first.end.index, last.end.index)
      $0.count = Int(clamping: growth)
      $0.evidence = [first.stamp.position, last.stamp.position]
    }
  }

  /// The longest run of terms up to an election of which the logs of several servers have nothing.
  var emptyTerms: Finding? {
    let elections = Dictionary(grouping: sightings, by: \.term).sorted { $0.key < $1.key }
    let led = Set(group.leaderTerms.map(\.term))
    var earlierLed = led.sorted()[...]
    var lastLed = Term.zero
    return elections.compactMap { term, logs -> Finding? in
      while let next = earlierLed.first, next < term { lastLed = earlierLed.removeFirst() }
      let servers = logs.map(\.server).uniqued
      guard servers.count > 1, let newest = logs.max(by: { $0.end < $1.end }), newest.end.term < term
      else { return nil }
      let before = max(newest.end.term, lastLed).rawValue
      let last = term.rawValue - (led.contains(term) ? 1 : 0)
      guard last - before >= Self.termMinimum else { return nil }
      return Finding(.termsWithoutEntries) {
        $0.others = servers.sorted(by: group.isBefore)
        ($0.earlierTerm, $0.term) = (Term(before + 1), Term(last))
        $0.count = Int(clamping: last - before)
        $0.evidence = [newest.stamp.position]
      }
    }.max { $0.count ?? 0 < $1.count ?? 0 }
  }
}
