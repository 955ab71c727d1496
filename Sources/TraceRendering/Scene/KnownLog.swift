import TraceFormat

/// The entries that a trace has shown of one server's log, as of the last event that says something about it.
///
/// When an event shows that the log has changed in a way that no earlier event explains, the entries that may have been replaced become
/// unknown. The one exception relies on Raft §5.3: a log that has only grown within its last term is assumed to have kept its entries.
/// Memory is bounded: old runs and payloads are forgotten.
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

  /// The highest index that is known to be in the log or in its snapshot.
  var lastKnownIndex: LogIndex {
    end.value ?? max(runs.last?.indices.upperBound ?? .zero, snapshotIndex.value ?? .zero)
  }

  /// Follows an event of this log's server.
  mutating func follow(_ event: TraceEvent) {
    let observation = event.observation
    if event.kind == .start { return restart(observation) }
    if observation.moment == .before { observe(observation) }
    let showsEnd = observation.lastLogIndex.isKnown
    switch event.kind {
    case .entriesAppended(let batch): append(batch)
    case .logTruncated(let index): truncate(from: index)
    case .committed(let advance): if !showsEnd { require(advance.index, advance.entryTerm) }
    case .applied(let entry): if !showsEnd { require(entry.index, entry.term) }
    case .snapshotTaken(let snapshot):
      if !showsEnd { require(snapshot.lastIncludedIndex, snapshot.lastIncludedTerm) }
      snapshotIndex = .known(snapshot.lastIncludedIndex)
    case .snapshotInstalled(let snapshot): install(snapshot)
    case .messageSent(let message): if !showsEnd { observe(message) }
    default: break
    }
    if observation.moment == .after { observe(observation) }
  }

  /// A restart may lose anything, so the entries are kept only if the recovered log ends in one of them.
  private mutating func restart(_ recovered: Observation) {
    let last = recovered.lastLog.value
    if last.map({ self[$0.index].term != .known($0.term) }) ?? true { self = KnownLog() }
    snapshotIndex = .unknown
    observe(recovered)
  }

  private mutating func append(_ batch: EntryBatch) {
    guard batch.count != .known(0) else { return }
    if let first = batch.entries.first, batch.isWhole, first.index.previous > lastKnownIndex,
      runs.last?.term != first.term.value
    {
      remove(from: .zero)
    }
    for entry in batch.entries { add(entry) }
    end = batch.isWhole ? Observed(batch.entries.last?.index) : .unknown
  }

  /// A truncation beyond the known end shows that this end was out of date.
  private mutating func truncate(from index: LogIndex) {
    let isBeyondEnd = end.value.map { $0 < index.previous } ?? false
    remove(from: isBeyondEnd ? .zero : index)
    end = isBeyondEnd ? .unknown : .known(index.previous)
  }

  /// Notes an entry that the server has committed, applied or compacted, which may lie beyond the known end.
  private mutating func require(_ index: LogIndex, _ term: Observed<Term>) {
    if index > lastKnownIndex {
      if !term.isKnown || runs.last?.term != term.value { remove(from: .zero) }
      end = .unknown
    }
    if index > runs.last?.indices.upperBound ?? .zero { extendRuns(to: index, term) }
  }

  /// Whether entries after the snapshot survive differs between implementations (Raft §7), so they become unknown.
  private mutating func install(_ snapshot: Snapshot) {
    let last = LogEntry(index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm)
    let mayHaveMore = end.value.map { $0 > last.index } ?? true
    self = KnownLog()
    add(last)
    end = mayHaveMore ? .unknown : .known(last.index)
    snapshotIndex = .known(last.index)
  }

  private mutating func observe(_ observation: Observation) {
    if let index = observation.lastLogIndex.value {
      observeEnd(index, observation.lastLogTerm)
    } else if let end = end.value, !self[end].term.agrees(with: observation.lastLogTerm) {
      forget()
    } else if let commitIndex = observation.commitIndex.value {
      require(commitIndex, .unknown)
    }
    if let index = observation.snapshotIndex.value {
      snapshotIndex = .known(index)
      if !observation.lastLogIndex.isKnown { require(index, .unknown) }
    }
  }

  /// A request for votes says where the candidate's log ends.
  private mutating func observe(_ message: Message) {
    switch message.body {
    case .requestVoteRequest(let request): observeClaim(request.lastLogIndex, request.lastLogTerm)
    case .preVoteRequest(let request): observeClaim(request.lastLogIndex, request.lastLogTerm)
    default: break
    }
  }

  /// If a request contradicts the known entries, either the request or the entries are wrong, and the log becomes unknown.
  private mutating func observeClaim(_ index: Observed<LogIndex>, _ term: Observed<Term>) {
    guard let index = index.value else { return }
    if index < lastKnownIndex || !self[index].term.agrees(with: term) { return forget() }
    observeEnd(index, term)
  }

  private mutating func observeEnd(_ index: LogIndex, _ term: Observed<Term>) {
    let known = self[index].term
    let isContinued = term.isKnown && (known.isKnown ? known == term : runs.last?.term == term.value)
    if !isContinued, end != .known(index) || !known.agrees(with: term) { remove(from: .zero) }
    if index < LogIndex(.max) { remove(from: index.next) }
    if !self[index].term.isKnown { extendRuns(to: index, term) }
    if let snapshot = snapshotIndex.value, snapshot > index { snapshotIndex = .unknown }
    end = .known(index)
  }

  private mutating func forget() {
    remove(from: .zero)
    end = .unknown
  }

  /// Adds an entry in place of all entries from its index on.
  private mutating func add(_ entry: LogEntry) {
    remove(from: entry.index)
    extendRuns(to: entry.index, entry.term)
    guard entry.payload.isKnown else { return }
    entriesWithPayloads.append(entry)
    if entriesWithPayloads.count > Self.payloadMaximum { entriesWithPayloads.removeFirst() }
  }

  /// Records the term of an index that lies after all runs.
  private mutating func extendRuns(to index: LogIndex, _ term: Observed<Term>) {
    guard index > .zero, let term = term.value else { return }
    if let last = runs.last, last.term == term, last.indices.upperBound.next == index {
      runs[runs.count - 1].indices = last.indices.lowerBound...index
    } else {
      runs.append(Run(indices: index...index, term: term))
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

extension KnownLog {
  /// A log of which every entry after the snapshot is known.
  init(entries: [LogEntry], snapshotIndex: LogIndex = .zero) {
    self.init()
    for entry in entries { add(entry) }
    end = .known(entries.last?.index ?? snapshotIndex)
    self.snapshotIndex = .known(snapshotIndex)
  }
}
