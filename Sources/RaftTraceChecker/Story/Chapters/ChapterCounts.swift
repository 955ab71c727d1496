/// What a stretch of a run adds up to, where there is no room to tell it.
package struct ChapterCounts: Equatable, Sendable {
  package private(set) var elections = 0
  package private(set) var terms: ClosedRange<Term>?
  /// In the order of their first elections.
  package private(set) var leaders: [ServerID] = []
  package private(set) var committed: ClosedRange<LogIndex>?
  package private(set) var crashes = 0
  package private(set) var stops = 0
  package private(set) var partitions = 0
  package private(set) var restarts = 0
  package private(set) var reconnections = 0
  /// The entries that are appended and never committed.
  package private(set) var vainEntries = 0
  /// How often a server drops entries, and how often one only catches up.
  package private(set) var losses = 0
  package private(set) var catchUps = 0
  /// The catch-ups by a snapshot, which `catchUps` leaves out.
  package private(set) var snapshots = 0
  package private(set) var memberChanges = 0

  package var faults: Int { crashes + stops + partitions }
  package var isEmpty: Bool { self == ChapterCounts() }

  mutating func add(_ fact: ChapterFact) {
    if fact.isUndone { restarts += 1 }
    switch fact.kind {
    case .isElected(let term, _):
      elections += 1
      terms = terms.spanning(term...term)
      if !leaders.contains(fact.servers[0]) { leaders.append(fact.servers[0]) }
    case .commits(let indices, _): committed = committed.spanning(indices)
    case .appendsInVain(let entries): vainEntries = vainEntries.addingWithoutOverflow(entries.count)
    case .isRepaired(let repair) where repair.dropped == nil && repair.installation == .shown: snapshots += 1
    case .isRepaired(let repair) where repair.dropped == nil: catchUps += fact.servers.count
    case .isRepaired: losses += fact.servers.count
    case .changesMembers: memberChanges += 1
    case .suffers(.crash): crashes += fact.servers.count
    case .suffers(.stop): stops += fact.servers.count
    case .suffers(.partition): partitions += 1
    case .restarts: restarts += fact.servers.count
    case .isReconnected: reconnections += 1
    case .startsElection, .failsElections, .stepsDown, .starts: break
    }
  }

  mutating func add(_ other: ChapterCounts) {
    elections += other.elections
    terms = terms.spanning(other.terms)
    leaders = (leaders + other.leaders).uniqued
    committed = committed.spanning(other.committed)
    crashes += other.crashes
    stops += other.stops
    partitions += other.partitions
    restarts += other.restarts
    reconnections += other.reconnections
    vainEntries = vainEntries.addingWithoutOverflow(other.vainEntries)
    losses += other.losses
    catchUps += other.catchUps
    snapshots += other.snapshots
    memberChanges += other.memberChanges
  }
}

extension Optional {
  fileprivate func spanning<Bound>(_ other: Self) -> Self where Wrapped == ClosedRange<Bound> {
    guard let self, let other else { return self ?? other }
    return min(self.lowerBound, other.lowerBound)...max(self.upperBound, other.upperBound)
  }
}

extension Int {
  fileprivate func addingWithoutOverflow(_ other: Int) -> Int { self + Swift.min(other, .max - self) }
}
