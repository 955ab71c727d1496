import TraceEvents

/// A server's state in a specification, in the terms of Raft Figure 2.
struct SpecServer: Equatable {
  var currentTerm: Observed<Term> = .unknown
  var role: Observed<Role> = .unknown
  var votedFor: Observed<ServerID?> = .unknown
  var leader: Observed<ServerID?> = .unknown
  /// Nil if the specification has no log.
  var log: SpecLog?
  var commitIndex: Observed<LogIndex> = .unknown
  /// The last committed entry, if the specification names it by term and index; the log need not hold it.
  var commitPoint: LogPosition?
  /// Whether the whole log is on disk, because the specification does not model the disk.
  var isLogDurable = true
  var lastApplied: Observed<LogIndex> = .unknown
  var snapshot: Observed<LogPosition> = .unknown
  var configuration: Observed<ConfigurationID> = .unknown
  var volatile = Volatile()

  /// The state of a candidate or a leader, as the specification has it.
  struct Volatile: Equatable {
    var votesGranted: SpecValue?
    var votesResponded: SpecValue?
    var nextIndex: SpecValue?
    var matchIndex: SpecValue?
  }

  /// Whether the server's role shows that it campaigned in its term.
  var hasCampaigned: Bool { role == .known(.candidate) || role == .known(.leader) }

  var observation: Observation {
    var observation = Observation()
    observation.currentTerm = currentTerm
    observation.votedFor = votedFor
    observation.role = role
    observation.leader = leader
    if let log {
      observation.lastLogIndex = .known(log.lastIndex)
      observation.lastLogTerm = log.lastTerm
      if isLogDurable { observation.durableIndex = .known(log.lastIndex) }
    }
    observation.commitIndex = commitIndex
    observation.lastApplied = lastApplied
    observation.snapshotIndex = snapshot.map { $0.index }
    observation.configuration = configuration
    return observation
  }
}

/// The servers of a state, in its order.
typealias SpecServers = [(name: String, server: SpecServer)]

extension SpecServers {
  subscript(name: String) -> SpecServer? { first { $0.name == name }?.server }
}

/// A server's log: the position that its snapshot covers, and the entries after it.
struct SpecLog: Equatable {
  /// The index before the first entry; 0 if the log is not compacted.
  var offset = LogIndex.zero
  var offsetTerm: Observed<Term> = .known(.zero)
  /// Consecutive entries, starting after `offset`.
  var entries: [LogEntry] = []
  /// The entries that are configurations.
  var configurations: [LogIndex: ConfigurationID] = [:]

  var firstIndex: LogIndex { offset.next }
  var lastIndex: LogIndex { LogIndex(offset.rawValue + UInt64(entries.count)) }
  var lastTerm: Observed<Term> { entries.last.map { $0.term } ?? offsetTerm }

  subscript(index: LogIndex) -> LogEntry? {
    guard index > offset, index <= lastIndex else { return nil }
    return entries[Int(index.rawValue - offset.rawValue) - 1]
  }

  func term(at index: LogIndex) -> Observed<Term> {
    if let entry = self[index] { return entry.term }
    return index == offset ? offsetTerm : .unknown
  }

  mutating func truncate(from index: LogIndex) {
    guard index > offset, index <= lastIndex else { return }
    entries.removeLast(Int(lastIndex.rawValue - index.rawValue) + 1)
  }
}
