import TraceEvents
import TraceIO
import TraceReading

/// Gives the entries in one server's records their indices.
///
/// A log that may have lost entries at its front gets no indices, because wrong ones would make correct logs
/// conflict (law 1). The reading then says so in `hasUnplacedLog` (law 2).
struct ServerLog {
  private typealias Entry = EntryLayout.Entry

  /// The latest log that could be read.
  private var entries: [Entry] = []
  /// Whether the indices of those entries are known.
  private var isPlaced = false

  /// - Parameter highestCommit: the server's commit index so far, which stands in for an unreadable one.
  mutating func read(
    _ new: StateRecord, highestCommit: Int, _ states: PrintedStates, _ symbols: TraceSymbols,
    into reading: inout PrintedServer.Reading
  ) {
    guard let log = states.logs.entries(of: new, symbols) else {
      reading.hasUnreadLog = new.has(.log)
      return Self.readLastEntry(of: new, states, into: &reading.observation)
    }
    reading.hasUnreadLog = states.logs.form == .lengths && !log.isEmpty
    if let last = log.last { reading.hidesCommands = last.hidesCommand && !last.mayBeSentinel }
    let first = firstIndex(of: log, in: new, highestCommit: highestCommit, states)
    isPlaced = first != nil
    entries = log
    guard let first else {
      let hasCommitted = states.numbering.index(.commitIndex, of: new).isKnownAbove(0)
      let lacksCommitted = hasCommitted && !new.has(.logOffset)
      reading.hasUnplacedLog = lacksCommitted || !log.allSatisfy(\.mayBeSentinel)
      return
    }

    let observed = Self.observed(log, from: first, in: new, states)
    let last = observed.entries.last ?? observed.base
    reading.log = observed
    reading.observation.lastLogIndex = .known(last.index)
    reading.observation.lastLogTerm = last.term
    let statesBase =
      states.numbering.snapshotIndex(of: new).map(LogIndex.init(printed:)) == observed.base.index
    let baseIsSnapshot = statesBase || observed.base.index == .zero || observed.entries.isEmpty
    if baseIsSnapshot { reading.observation.snapshotIndex = .known(observed.base.index) }
  }

  /// Reads a record without entries, such as `lastIndex=7 lastTerm=2` or `logLength=7`.
  private static func readLastEntry(
    of new: StateRecord, _ states: PrintedStates, into observation: inout Observation
  ) {
    let entryCount = new[.logLength].map { states.countsSentinel ? $0 - 1 : $0 }
    let index = states.numbering.index(.lastIndex, of: new) ?? entryCount
    observation.lastLogIndex = Observed(index.map(LogIndex.init(printed:)))
    observation.lastLogTerm = index == 0 ? .known(Term(printed: 0)) : term(ofEntry: new[.lastTerm])
  }

  /// No entry is created before term 1, so a lower number is a placeholder.
  private static func term(ofEntry printed: Int?) -> Observed<Term> {
    guard let printed, printed > 0 else { return .unknown }
    return .known(Term(printed: printed))
  }

  private static func observed(
    _ log: [Entry], from first: Int, in new: StateRecord, _ states: PrintedStates
  ) -> ObservedLog {
    // After a compaction, the sentinel stands for the snapshot, and need not have its term or its command.
    let sentinelCount = states.numbering.beginsWithPlaceholder(log, at: first, in: new) ? 1 : 0
    let skipped = min(first <= 0 ? 1 - first : sentinelCount, log.count)
    let seeds = states.logs.mayHaveSeeds ? log[skipped...].prefix { $0.term.isKnownBelow(1) }.indices : 0..<0
    let listed = (skipped..<log.count).map { i in
      let term = seeds.contains(i) ? nil : log[i].term.map(Term.init(printed:))
      return LogEntry(index: LogIndex(printed: first + i), term: Observed(term), payload: log[i].payload)
    }
    let base = LogIndex(printed: first + skipped - 1)
    let baseTerm = states.snapshots.term(at: base, head: skipped == 1 ? log.first : nil, in: new, states)
    return ObservedLog(base: LogEntry(index: base, term: baseTerm), entries: listed)
  }

  /// The index of the first element; nil if that is open.
  private func firstIndex(
    of log: [Entry], in new: StateRecord, highestCommit: Int, _ states: PrintedStates
  ) -> Int? {
    let numbering = states.numbering
    if states.placement.isOpen, new.has(.logOffset) || new.has(.lastIndex) {
      states.placement.learn(from: new, log, numbering)
      states.placement.narrow()
    }
    let stated = log.last?.index == nil ? [] : log.drop(while: \.mayBeSentinel).compactMap(\.index)
    let areConsecutive = zip(stated, stated.dropFirst()).allSatisfy { $0 + 1 == $1 }
    guard areConsecutive else { return nil }

    let showsNoIndex = stated.isEmpty && new[.logOffset] == nil && new[.lastIndex] == nil
    if showsNoIndex {
      let assumedCommit = new.isUnreadable(.commitIndex) ? highestCommit : 0
      let commit = numbering.index(.commitIndex, of: new) ?? assumedCommit
      if mayHaveMoved(log, commit: commit, isLeader: new.role == .leader, states) { return nil }
    }
    return states.placement.firstIndex(of: log, in: new, numbering)
  }

  /// Whether a log without any index may have been compacted; `states` remembers the first sign of that.
  ///
  ///     node=n1 log=[a, b, c] commitIndex=3
  ///     node=n1 log=[c] commitIndex=3
  private func mayHaveMoved(
    _ log: [Entry], commit: Int, isLeader: Bool, _ states: PrintedStates
  ) -> Bool {
    let mayBeCompacted = LogPlacement.mayBeCompacted(log, after: entries, commit: commit)
    let own = log.drop(while: \.mayBeSentinel)
    let lacksCommitted = commit > own.count
    let isShortFollower = !isLeader && (mayBeCompacted || lacksCommitted)
    if isShortFollower, !states.hidesCompaction, states.takesShortLogAsWhole { return false }
    if mayBeCompacted { states.hidesCompaction = true }
    guard states.hidesCompaction || lacksCommitted else { return false }

    let keepsFirstCommand = own.first?.command != nil && own.first == entries.first { !$0.mayBeSentinel }
    guard keepsFirstCommand else { return true }
    // Another server's compaction does not move a log that still begins as it did.
    let staysInPlace = isPlaced && !mayBeCompacted
    return states.hidesCompaction && !staysInPlace
  }
}
