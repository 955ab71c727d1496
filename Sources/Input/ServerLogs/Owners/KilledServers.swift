import TraceEvents

/// Distinguishes the lines of servers that an earlier test killed from those of new servers with the same names.
///
/// A killed server's threads may keep running. It then campaigns in terms far above the new cluster's, or
/// sends one more heartbeat before the new cluster's first election. This type is not used if the mapping
/// captures a process ID with the placeholder `{life}`.
struct KilledServers {
  /// The highest term of the previous cluster, including its servers that are still running.
  private var earlier: Term?
  /// The highest term of the current cluster.
  private var highest = Term.zero
  /// The number of events in this cluster that were attributed to killed servers because of a high term.
  private var early = 0
  /// The last term that each server won in this cluster, and in the previous one.
  private var wonTerms: [ServerID: Term] = [:]
  private var earlierWonTerms: [ServerID: Term] = [:]

  /// The most events with a high term that are attributed to killed servers before the new cluster's first
  /// term.
  ///
  /// After that, the new cluster is assumed to have reached such a term without logging its first terms.
  private static let earlyMaximum = 3
  /// The highest term in which a new cluster is expected to first appear, allowing for one split vote.
  private static let firstTerm = Term(2)

  /// Records that all servers are new from now on.
  ///
  /// - Parameter keepingAllTerms: whether the servers of the tests before the previous one may still be running too.
  mutating func beginCluster(keepingAllTerms: Bool = false) {
    let reached = keepingAllTerms ? max(highest, earlier ?? .zero) : highest
    if highest > .zero {
      earlier = reached
      earlierWonTerms = wonTerms
    }
    highest = .zero
    early = 0
    wonTerms = [:]
  }

  /// Records an event and returns whether it comes from a killed server.
  mutating func areShown(by event: TraceEvent) -> Bool {
    guard let term = event.observation.currentTerm.value else { return false }
    // A high term comes from a killed server if all of these hold:
    // - It is too high for the new cluster: above `firstTerm`, and more than one above `highest`.
    // - The previous cluster can have reached it: it is at most one above `earlier`.
    // - The new cluster has shown a term, or fewer than `earlyMaximum` events were attributed this way.
    if let earlier, term > Self.firstTerm, term > highest.next,
      term <= earlier.next, highest > .zero || early < Self.earlyMaximum
    {
      self.earlier = max(earlier, term)
      early += 1
      return true
    }
    switch event.kind {
    case .roleChanged(.leader):
      wonTerms[event.server] = term
      earlierWonTerms[event.server] = nil
    case .start, .roleChanged, .campaignStarted, .voteDecided: earlierWonTerms[event.server] = nil
    // The new server has not been in an election, so it cannot act in the term that its predecessor led.
    default: if highest == .zero, earlierWonTerms[event.server] == term { return true }
    }
    highest = max(highest, term)
    return false
  }
}
