/// The entries that a trace has shown of one server's log, as of the last event that says something about it.
///
/// When an event shows that the log has changed in a way that no earlier event explains, the entries that may have been replaced become
/// unknown. The one exception relies on Raft §5.3: a log that has only grown within its last term is assumed to have kept its entries.
/// `ShownState.lastLogIndex` says whether the log may have changed since. Unless the whole log is kept, old runs and payloads are forgotten.
package struct ShownLog: Hashable, Sendable {
  /// Consecutive entries of one term.
  package struct Run: Hashable, Sendable {
    package var indices: ClosedRange<LogIndex>
    package var term: Term
  }

  package static let runMaximum = 64
  /// Log Matching compares the payload of an entry with a term when it is appended, so few of those are needed.
  static let payloadMaximum = 32
  /// The payload of an entry without a term can be compared only when it is committed.
  static let termlessMaximum = 1 << 13

  /// In the order of their indices; an index between two runs has an unknown term.
  package private(set) var runs: [Run] = []
  /// The entries whose payloads are known, in the order of their indices.
  private var payloads: [LogEntry] = []
  /// The highest index of an entry without a term whose payload had no room; zero if there is none.
  package private(set) var lastForgottenPayload = LogIndex.zero
  /// The last index; zero for an empty log.
  package private(set) var end: Observed<LogIndex> = .unknown
  /// The last index that a snapshot covers.
  package private(set) var snapshotIndex: Observed<LogIndex> = .unknown
  let keepsAll: Bool

  /// - Parameter keepsAll: whether memory may grow with the log, so that `allEntries` can list it.
  package init(keepsAll: Bool = false) { self.keepsAll = keepsAll }

  package subscript(index: LogIndex) -> LogEntry {
    LogEntry(
      index: index, term: term(at: index),
      payload: payload(at: index))
  }

  private func payload(at index: LogIndex) -> Observed<PayloadHash> {
    guard let last = payloads.last, last.index >= index else { return .unknown }
    let nearest = payloads[payloads.partitioningIndex { $0.index >= index }]
    return nearest.index == index ? nearest.payload : .unknown
  }

  /// The most recent entries whose payloads are known.
  package var entriesWithPayloads: [LogEntry] { payloads.suffix(Self.payloadMaximum) }

  /// Whether it keeps further payloads, because their entries have no terms.
  var hasOldPayloads: Bool { !keepsAll && payloads.count > Self.payloadMaximum }

  /// The nearest entry before an index that has a payload and no term.
  package func termlessEntry(before index: LogIndex) -> LogEntry? {
    payloads[..<payloads.partitioningIndex { $0.index >= index }].last { !$0.term.isKnown }
  }

  private mutating func forgetOldPayloads() {
    while hasOldPayloads, payloads[0].term.isKnown { payloads.removeFirst() }
    guard hasOldPayloads, payloads.count > Self.termlessMaximum else { return }
    let count = payloads.count - Self.termlessMaximum / 2
    lastForgottenPayload = max(lastForgottenPayload, payloads[count - 1].index)
    payloads.removeFirst(count)
  }

  /// Whether the log is known to have an entry of that index and term.
  package func holds(_ entry: LogEntry) -> Bool { entry.term.isKnown && term(at: entry.index) == entry.term }

  /// Whether the log is known to have another entry at that index.
  package func contradicts(_ entry: LogEntry) -> Bool {
    contradicts(entry.term, at: entry.index) || !payload(at: entry.index).agrees(with: entry.payload)
  }

  /// Whether it would add nothing to say that the log ends in this entry.
  func ends(in last: LogEntry) -> Bool {
    end == .known(last.index) && (last.index == .zero || !last.term.isKnown || holds(last))
  }

  /// Whether the end of the log and the term of every entry are known.
  package var isWhole: Bool {
    guard let end = end.value else { return false }
    var covered = LogIndex.zero
    for run in runs {
      guard run.indices.lowerBound == covered.next else { return false }
      covered = run.indices.upperBound
    }
    return covered == end
  }

  /// The entries from index 1 on; nil unless the log is whole.
  package var allEntries: [LogEntry]? {
    guard isWhole else { return nil }
    var entries = runs.flatMap { run in
      (run.indices.lowerBound.rawValue...run.indices.upperBound.rawValue).map {
        LogEntry(index: LogIndex($0), term: .known(run.term))
      }
    }
    for entry in payloads where entry.index > .zero {
      entries[Int(entry.index.rawValue) - 1].payload = entry.payload
    }
    return entries
  }

  /// The highest index that is known to be in the log or in its snapshot.
  package var lastKnownIndex: LogIndex {
    end.value ?? max(runs.last?.indices.upperBound ?? .zero, snapshotIndex.value ?? .zero)
  }

  /// Follows an event of this log's server.
  package mutating func follow(_ event: TraceEvent) {
    if event.isStart { return restart(event) }
    if event.observation.moment == .before { observe(event) }
    apply(event)
    if event.observation.moment == .after { observe(event) }
  }

  mutating func apply(_ event: TraceEvent) {
    let showsEnd = event.observation.lastLogIndex.isKnown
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
  }

  /// Notes that the log has an entry, wherever it lies; it replaces a different one together with all that follow.
  package mutating func hold(_ entry: LogEntry) {
    guard entry.index > .zero else { return }
    if contradicts(entry) { truncate(from: entry.index) }
    if let last = end.value, last < entry.index { end = .known(entry.index) }
    if let term = entry.term.value { insert(Run(indices: entry.index...entry.index, term: term)) }
    guard entry.payload.isKnown, !self[entry.index].payload.isKnown else { return }
    payloads.insert(entry, at: payloads.partitioningIndex { $0.index > entry.index })
    forgetOldPayloads()
  }

  /// Takes the unknown terms up to an index from a log that agrees with this one there (Raft §5.3, Log Matching).
  package mutating func complete(from other: ShownLog, through index: LogIndex) {
    guard term(at: index).isKnown, term(at: index) == other.term(at: index) else { return }
    for run in other.runs where run.indices.lowerBound <= index {
      let part = Run(indices: run.indices.lowerBound...min(run.indices.upperBound, index), term: run.term)
      guard !runs.contains(where: { $0.term != part.term && $0.indices.overlaps(part.indices) }) else {
        continue
      }
      insert(part)
    }
  }

  /// Neighbours of one term are joined, because the terms of a log never decrease.
  private mutating func insert(_ run: Run) {
    runs.insert(run, at: runs.partitioningIndex { $0.indices.lowerBound > run.indices.lowerBound })
    runs = runs.reduce(into: []) { joined, next in
      guard let last = joined.last, last.term == next.term else { return joined.append(next) }
      joined[joined.count - 1].indices =
        last.indices.lowerBound...max(last.indices.upperBound, next.indices.upperBound)
    }
    if !keepsAll, runs.count > Self.runMaximum { runs.removeFirst() }
  }

  func term(at index: LogIndex) -> Observed<Term> {
    guard let nearest = runs.last(where: { $0.indices.lowerBound <= index }) else { return .unknown }
    return index <= nearest.indices.upperBound ? .known(nearest.term) : .unknown
  }

  private func contradicts(_ shown: Observed<Term>, at index: LogIndex) -> Bool {
    !term(at: index).agrees(with: shown)
  }

  /// A restart may lose anything, so the entries are kept only if the recovered log ends in one of them.
  private mutating func restart(_ start: TraceEvent) {
    let last = start.observation.lastLog.value
    if last.map({ term(at: $0.index) != .known($0.term) }) ?? true { self = ShownLog(keepsAll: keepsAll) }
    snapshotIndex = .unknown
    observe(start)
  }

  private mutating func append(_ batch: EntryBatch) {
    guard batch.count != .known(0) else { return }
    // If entries were skipped and the term changed, an unseen request may have replaced the known entries.
    if let first = batch.entries.first, batch.isWhole, first.index.previous > lastKnownIndex,
      runs.last?.term != first.term.value
    {
      remove(from: .zero)
    }
    // The entries that a batch does not list may have replaced known ones.
    if !batch.isWhole, let last = batch.entries.last, runs.last?.term != last.term.value {
      let count = batch.count.value.map { UInt64(clamping: $0) } ?? .max
      remove(from: LogIndex(last.index.rawValue - min(count, last.index.rawValue)).next)
    }
    for entry in batch.entries { add(entry) }
    end = batch.isWhole ? Observed(batch.entries.last?.index) : .unknown
  }

  /// A truncation beyond the known end shows that this end was out of date.
  package mutating func truncate(from index: LogIndex) {
    let isBeyondEnd = end.value.map { $0 < index.previous } ?? false
    remove(from: isBeyondEnd ? .zero : index)
    end = isBeyondEnd ? .unknown : .known(index.previous)
  }

  /// Notes an entry that the server has committed, applied or compacted; it may lie beyond the known end.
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
    self = ShownLog(keepsAll: keepsAll)
    add(last)
    end = mayHaveMore ? .unknown : .known(last.index)
    snapshotIndex = .known(last.index)
  }

  /// - Parameter keepsEntries: whether an end without a term leaves the entries before it as they are.
  mutating func observe(_ event: TraceEvent, keepsEntries: Bool = false) {
    let observation = event.observation
    if let listed = event.observedLog {
      forget()
      listed.forEachEarlierRun { first, last in
        if let term = first.term.value, term != runs.last?.term {
          runs.append(Run(indices: first.index...last, term: term))
        } else if first.term.isKnown {
          runs[runs.count - 1].indices = runs[runs.count - 1].indices.lowerBound...last
        }
      }
      add(listed.base)
      for entry in listed.entries { add(entry) }
      end = .known(listed.entries.last?.index ?? listed.base.index)
    } else if let index = observation.lastLogIndex.value {
      if keepsEntries, !observation.lastLogTerm.isKnown { end = .known(index) }
      observeEnd(index, observation.lastLogTerm)
    } else if let end = end.value, contradicts(observation.lastLogTerm, at: end) {
      forget()
    } else if let commitIndex = observation.commitIndex.value {
      require(commitIndex, .unknown)
    }
    observeSnapshot(observation)
  }

  mutating func observeSnapshot(_ observation: Observation) {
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
    if index < lastKnownIndex || contradicts(term, at: index) { return forget() }
    observeEnd(index, term)
  }

  private mutating func observeEnd(_ index: LogIndex, _ term: Observed<Term>) {
    let known = self.term(at: index)
    let isContinued = term.isKnown && (known.isKnown ? known == term : runs.last?.term == term.value)
    if !isContinued, end != .known(index) || contradicts(term, at: index) { remove(from: .zero) }
    if index < LogIndex(.max) { remove(from: index.next) }
    if !self.term(at: index).isKnown { extendRuns(to: index, term) }
    if let snapshot = snapshotIndex.value, snapshot > index { snapshotIndex = .unknown }
    end = .known(index)
  }

  /// The log with the end of a longer one, and with its later entries if they follow this log's last.
  func extended(by longer: ShownLog) -> ShownLog {
    var log = self
    log.end = longer.end
    let last = self[lastKnownIndex]
    guard longer.holds(last) else { return log }
    for run in longer.runs where run.indices.upperBound > last.index {
      log.insert(
        Run(indices: max(run.indices.lowerBound, last.index)...run.indices.upperBound, term: run.term))
    }
    log.payloads += longer.payloads.filter { $0.index > last.index }
    log.forgetOldPayloads()
    return log
  }

  /// Makes the entries from an index on, and the end, unknown.
  mutating func forget(from index: LogIndex = .zero) {
    remove(from: index)
    end = .unknown
  }

  /// Adds an entry in place of all entries from its index on.
  private mutating func add(_ entry: LogEntry) {
    remove(from: entry.index)
    extendRuns(to: entry.index, entry.term)
    guard entry.payload.isKnown else { return }
    payloads.append(entry)
    forgetOldPayloads()
  }

  /// Records the term of an index that lies after all runs.
  private mutating func extendRuns(to index: LogIndex, _ term: Observed<Term>) {
    guard index > .zero, let term = term.value else { return }
    if let last = runs.last, last.term == term, last.indices.upperBound.next == index {
      runs[runs.count - 1].indices = last.indices.lowerBound...index
    } else {
      runs.append(Run(indices: index...index, term: term))
      if !keepsAll, runs.count > Self.runMaximum { runs.removeFirst() }
    }
  }

  private mutating func remove(from index: LogIndex) {
    while let last = runs.last, last.indices.lowerBound >= index { runs.removeLast() }
    if let last = runs.last, last.indices.upperBound >= index {
      runs[runs.count - 1].indices = last.indices.lowerBound...index.previous
    }
    while let last = payloads.last, last.index >= index { payloads.removeLast() }
    if index <= lastForgottenPayload { lastForgottenPayload = index.previous }
  }
}

extension ShownLog {
  /// A log of which every entry after the snapshot is known.
  package init(entries: [LogEntry], snapshotIndex: LogIndex = .zero) {
    self.init()
    for entry in entries { add(entry) }
    end = .known(entries.last?.index ?? snapshotIndex)
    self.snapshotIndex = .known(snapshotIndex)
  }
}

/// Changes that the replay derives from Raft's rules.
extension ShownLog {
  package mutating func forget(after index: LogIndex) { forget(from: index.next) }

  /// Sets the end of the log; any entries beyond its old end are unknown.
  package mutating func setEnd(_ index: LogIndex, term: Term? = nil) {
    if end != .known(index) { remove(from: index.next) }
    end = .known(index)
    learn(term, at: index)
  }

  /// Adds entries of one term, or of unknown terms, in place of all after an index.
  package mutating func append(_ count: UInt64, of term: Term?, after index: LogIndex) {
    guard count > 0, index < LogIndex(.max) else { return }
    add(LogEntry(index: index.next, term: Observed(term)))
    end = .known(index.adding(count))
    if term != nil {
      runs[runs.count - 1].indices = runs[runs.count - 1].indices.lowerBound...index.adding(count)
    }
  }

  /// Learns the term of an entry, unless that is known.
  package mutating func learn(_ term: Term?, at index: LogIndex) {
    guard let term, index > .zero, index <= last ?? index, knownTerm(at: index) == nil else { return }
    insert(Run(indices: index...index, term: term))
  }

  /// Keeps what is known of a log that may be either of two of the same length.
  package mutating func keepEntries(sharedWith other: ShownLog) {
    runs = runs.compactMap { run in
      let shared = other.runs.first { $0.term == run.term && $0.indices.overlaps(run.indices) }
      return shared.map { Run(indices: run.indices.clamped(to: $0.indices), term: run.term) }
    }
  }
}
