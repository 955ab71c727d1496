/// Tells lines of servers that an earlier test has killed, and whose threads run on, from those of the servers that have their names now.
///
/// A killed server goes on campaigning where its cluster's terms ended, far above those of a new cluster. Nobody of the new one can be
/// in such a term: who campaigns is one above a term that somebody was in. Where lines tell processes apart by a hole `{life}` this is
/// not needed.
struct KilledServers {
  /// The highest term of the cluster before this one, and of those of its servers that run on.
  private var earlier: Term?
  private var highest = Term.zero
  /// How many events in such terms came before any of the new cluster.
  private var early = 0

  /// A cluster whose first terms are not shown begins behind so many.
  private static let earlyMaximum = 3
  /// Votes may have been split once before the first line with a term.
  private static let firstTerm = Term(2)

  /// Takes note that all servers are new from now on.
  mutating func beginCluster() {
    if highest > .zero { earlier = highest }
    highest = .zero
    early = 0
  }

  /// Takes note of an event; returns whether it is of a killed server.
  mutating func areShown(by event: TraceEvent) -> Bool {
    guard let term = event.observation.currentTerm.value else { return false }
    if let earlier, term > Self.firstTerm, term > highest.next,
      term <= earlier.next, highest > .zero || early < Self.earlyMaximum
    {
      self.earlier = max(earlier, term)
      early += 1
      return true
    }
    highest = max(highest, term)
    return false
  }
}
