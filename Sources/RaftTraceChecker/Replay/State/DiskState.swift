/// How much of a server's log can be on stable storage, according to its own lines in a complete trace.
///
/// Dissertation §10.2.1.
///
/// The limit assumes that every write has a `persisted` event. `logsEveryWrite` says whether the server's lines
/// support that assumption, and is final only at the end of the trace.
struct DiskState {
  /// The last index that can be on disk, and the line that shows it; nil where any entry may be on disk.
  @Indirect private(set) var limit: (index: LogIndex, witness: Witness)?
  /// The last index that is certainly on disk, and the line that shows it.
  @Indirect private(set) var floor: (index: LogIndex, witness: Witness)?
  /// The last index up to which the process has replaced no entry, so that a late write cannot be of other entries.
  private var unchanged = LogIndex(.max)
  /// Whether the server has a `persisted` event of any kind.
  var logsWrites = false
  /// Whether `durableIndex` rose without an event that explains it.
  private(set) var hasUnloggedWrite = false
  /// Whether any line has shown how far the log on disk reaches.
  private var showsLogOnDisk = false
  private var durableIndex: LogIndex?
  /// The end of the log in memory, as the events that change it show.
  private var logEnd: LogIndex?
  /// Whether the latest write did not say what it covers, and no entry was appended since.
  private var hasOpenWrite = false
  /// Whether the server has written an entry to disk before appending it to its log in memory.
  private var writesAhead = false

  /// Whether an entry is on disk only after a `persisted` event that may cover it.
  var logsEveryWrite: Bool { logsWrites && showsLogOnDisk && !hasUnloggedWrite && !writesAhead }

  mutating func forgetProcess() {
    limit = nil
    floor = nil
    unchanged = LogIndex(.max)
    durableIndex = nil
    logEnd = nil
    hasOpenWrite = false
  }

  /// Records an event of the server.
  mutating func consider(_ event: TraceEvent) {
    if event.isStart {
      forgetProcess()
      logEnd = event.recoveredIndex
      limit = event.recoveredIndex.map { ($0, event.startWitness) }
      floor = limit
    }
    if event.observation.moment == .before { noteObservation(event) }
    switch event.kind {
    case .persisted(let write): note(write, event)
    case .entriesAppended(let batch): note(batch, event)
    case .logTruncated(let index):
      logEnd = index.previous
      replace(after: index.previous)
      lower(to: index.previous, event.witness(.truncated(from: index)))
    case .snapshotTaken(let snapshot): raise(to: snapshot.lastIncludedIndex, event)
    case .snapshotInstalled(let snapshot):
      replace(after: snapshot.lastIncludedIndex)
      raise(to: snapshot.lastIncludedIndex, event)
    default: break
    }
    if event.observation.moment == .after { noteObservation(event) }
  }

  private mutating func note(_ write: Persistence, _ event: TraceEvent) {
    hasOpenWrite = !write.lastLogIndex.isKnown && !write.coversTermAndVote
    guard let index = write.lastLogIndex.value else { return limit = nil }
    showsLogOnDisk = true
    if index <= min(unchanged, logEnd ?? .zero) { floor = (index, event.diskWitness(through: index)) }
    if index >= limit?.index ?? .zero { limit = (index, event.diskWitness(through: index)) }
  }

  /// A new entry is not on disk yet, even if it replaces one that was, unless a write before it has covered it.
  private mutating func note(_ batch: EntryBatch, _ event: TraceEvent) {
    guard batch.isWhole else {
      replace(after: .zero)
      return logEnd = nil
    }
    guard let first = batch.entries.first else { return }
    if first.index <= logEnd ?? first.index { replace(after: first.index.previous) }
    if let limit, limit.index >= first.index, first.index > logEnd ?? .zero {
      writesAhead = true
    } else if !hasOpenWrite {
      lower(to: first.index.previous, event.witness(.appended(first)))
    }
    logEnd = batch.entries.last?.index
    hasOpenWrite = false
  }

  private mutating func replace(after index: LogIndex) {
    unchanged = min(unchanged, index)
    if floor?.index ?? .zero > index { floor?.index = index }
  }

  private mutating func noteObservation(_ event: TraceEvent) {
    if let covered = event.observation.snapshotIndex.value { raise(to: covered, event) }
    guard let shown = event.observation.durableIndex.value else { return }
    defer { durableIndex = shown }
    showsLogOnDisk = true
    // The state on the line of a write may not include that write yet.
    if case .persisted = event.kind, limit.map({ shown < $0.index }) ?? true { return }
    if let limit, shown > max(limit.index, durableIndex ?? .zero) { hasUnloggedWrite = true }
    if shown >= limit?.index ?? .zero { limit = (shown, event.diskWitness(through: shown)) }
  }

  private mutating func lower(to index: LogIndex, _ witness: Witness) {
    if limit.map({ index < $0.index }) ?? true { limit = (index, witness) }
  }

  private mutating func raise(to index: LogIndex, _ event: TraceEvent) {
    if let known = limit, index > known.index { limit = (index, event.diskWitness(through: index)) }
  }
}

extension TraceEvent {
  /// The last index that a start shows to be on disk.
  var recoveredIndex: LogIndex? {
    guard let durable = observation.durableIndex.value else { return observation.lastHeldIndex }
    return max(durable, observation.lastLogIndex.value ?? .zero, observation.snapshotIndex.value ?? .zero)
  }

  /// This line as a witness that its server's log on disk ends at an index.
  func diskWitness(through index: LogIndex) -> Witness {
    witness(.persisted(Persistence(coversTermAndVote: false, lastLogIndex: .known(index))))
  }
}
