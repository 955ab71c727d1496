import TraceFormat

/// The entries that a trace has shown of one server's log.
///
/// It follows the events and infers nothing from Raft's rules, because the trace may break them. When the end of the log moves in a way
/// that no event explains, entries that may have been replaced become unknown. Memory is bounded: old runs and payloads are forgotten.
struct KnownLog: Hashable, Sendable {
  /// Consecutive entries of one term.
  struct Run: Hashable, Sendable {
    var indices: ClosedRange<LogIndex>
    var term: Term
  }

  static let runMaximum = 64
  static let payloadMaximum = 32

  /// In the order of their indices; an index between two runs has an unknown term.
  private(set) var runs: [Run] = []
  /// The most recent entries whose payloads are known.
  private(set) var entriesWithPayloads: [LogEntry] = []
  /// The last index; zero for an empty log.
  private(set) var end: Observed<LogIndex> = .unknown
  /// The last index that a snapshot covers.
  private(set) var snapshotIndex: Observed<LogIndex> = .unknown

  subscript(index: LogIndex) -> LogEntry {
    LogEntry(
      index: index, term: runs.last { $0.indices.contains(index) }.map { .known($0.term) } ?? .unknown,
      payload: entriesWithPayloads.last { $0.index == index }?.payload ?? .unknown)
  }

  /// Follows an event of this log's server.
  mutating func follow(_ event: TraceEvent) {
    let observation = event.observation
    if observation.moment == .before { observe(observation) }
    switch event.kind {
    case .start: if !observation.lastLogIndex.isKnown { self = KnownLog() }
    case .entriesAppended(let batch): append(batch)
    case .logTruncated(let index):
      remove(from: index)
      end = .known(index.previous)
    case .snapshotTaken(let snapshot): snapshotIndex = .known(snapshot.lastIncludedIndex)
    case .snapshotInstalled(let snapshot): install(snapshot)
    case .messageSent(let message): observe(message)
    default: break
    }
    if observation.moment == .after { observe(observation) }
  }

  private mutating func append(_ batch: EntryBatch) {
    guard batch.count != .known(0) else { return }
    if let first = batch.entries.first { remove(from: first.index) }
    for entry in batch.entries { add(entry) }
    end = batch.isWhole ? batch.entries.last.map { .known($0.index) } ?? end : .unknown
  }

  /// A log that has the snapshot's last entry keeps what follows it; any other log is replaced (Raft §7).
  private mutating func install(_ snapshot: Snapshot) {
    let last = LogEntry(index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm)
    if !last.term.isKnown || self[last.index].term != last.term {
      self = KnownLog()
      add(last)
      end = .known(last.index)
    }
    snapshotIndex = .known(last.index)
  }

  private mutating func observe(_ observation: Observation) {
    snapshotIndex = observation.snapshotIndex.or(snapshotIndex)
    observeEnd(observation.lastLogIndex, observation.lastLogTerm)
  }

  /// A request for votes says where the candidate's log ends.
  private mutating func observe(_ message: Message) {
    switch message.body {
    case .requestVoteRequest(let request): observeEnd(request.lastLogIndex, request.lastLogTerm)
    case .preVoteRequest(let request): observeEnd(request.lastLogIndex, request.lastLogTerm)
    default: break
    }
  }

  private mutating func observeEnd(_ index: Observed<LogIndex>, _ term: Observed<Term>) {
    guard let index = index.value else { return }
    let known = self[index].term
    let isContinued = term.isKnown && (known.isKnown ? known == term : runs.last?.term == term.value)
    if !isContinued, end != .known(index) || !known.agrees(with: term) { remove(from: .zero) }
    if index < LogIndex(.max) { remove(from: index.next) }
    if index > .zero, !self[index].term.isKnown { add(LogEntry(index: index, term: term)) }
    end = .known(index)
  }

  private mutating func add(_ entry: LogEntry) {
    if entry.payload.isKnown {
      entriesWithPayloads.append(entry)
      if entriesWithPayloads.count > Self.payloadMaximum { entriesWithPayloads.removeFirst() }
    }
    guard let term = entry.term.value else { return }
    if let last = runs.last, last.term == term, last.indices.upperBound.next == entry.index {
      runs[runs.count - 1].indices = last.indices.lowerBound...entry.index
    } else {
      runs.append(Run(indices: entry.index...entry.index, term: term))
      if runs.count > Self.runMaximum { runs.removeFirst() }
    }
  }

  private mutating func remove(from index: LogIndex) {
    while let last = runs.last, last.indices.lowerBound >= index { runs.removeLast() }
    if let last = runs.last, last.indices.upperBound >= index {
      runs[runs.count - 1].indices = last.indices.lowerBound...index.previous
    }
    while let last = entriesWithPayloads.last, last.index >= index { entriesWithPayloads.removeLast() }
  }
}
