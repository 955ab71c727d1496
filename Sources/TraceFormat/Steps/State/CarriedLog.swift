/// One server's log, carried from event to event, for the properties and the pictures alike.
///
/// Raft §5.3. `shown` is what the lines have said last. `entry(at:)` and `last` give only what is still certain, provided that
/// every append has a line.
package struct CarriedLog: Sendable {
  /// What the latest event did to the log, or showed about it.
  package struct Change: Sendable {
    /// The server's own entry before the batch that it appends or receives.
    package var predecessor: HeldEntry?
    /// The first entry that an append or a listed log replaces with a different one.
    package var replaced: HeldEntry?
    /// Whether an append begins at an entry whose payload is forgotten, so that it may have replaced it.
    package var mayReplaceForgotten = false
    /// Whether a truncation removes an entry that the log is known to have.
    package var removesEntries = false
    /// Whether the log has entries that no line appended.
    package var isUnexplained = false
    /// If so, the latest line after which they must have arrived.
    package var lastExact: SourcePosition?
  }

  package struct End {
    /// Entry 0 of term 0 for an empty log.
    package let entry: LogEntry
    /// If false, the log is a prefix of the one that ends there.
    package let isExact: Bool
    package let proof: [Witness]
  }

  private struct Origin: Sendable {
    var first: LogIndex
    var last: LogIndex
    var line: Cited<HeldEntry.Source>
  }

  private static let originMaximum = 128

  package internal(set) var shown: ShownLog
  package internal(set) var change = Change()
  /// A log of which this one is a prefix, while its own end is unknown.
  private var limit: ShownLog?
  /// The lines of the latest entries, in the order of the log.
  private var origins: [Origin] = []
  /// The latest truncation, until another line sets the end.
  private var truncation: Cited<LogIndex>?
  /// The first entry that was removed in memory; a crash may bring it back.
  private var unwrittenRemoval: LogIndex?
  /// The first index that a received request may have changed without a line.
  var doubt: LogIndex?
  /// Whether the server's lines show the appends that requests cause.
  private var appendsOnRequest = false
  /// The last entry of the latest request that could change the log.
  private var requested: Observed<LogPosition> = .unknown
  /// Whether no line has said anything about the log.
  private(set) var isUntouched = true
  /// The latest line that has set the end of the log.
  private var lastExact: SourcePosition?
  /// The latest line as leader; no entry of a later term can have arrived before it.
  var lastInOffice: (term: Term, line: SourcePosition)?
  var exchanges = Exchanges()

  /// - Parameter keepsAll: whether memory may grow with the log.
  package init(keepsAll: Bool = false) { shown = ShownLog(keepsAll: keepsAll) }

  package var isBlank: Bool { isUntouched && doubt == nil && limit == nil && !shown.snapshotIndex.isKnown }

  package func entry(at index: LogIndex) -> HeldEntry? { entry(at: index, of: shown) }

  /// The term of the entry at an index.
  package func term(at index: LogIndex) -> Term? { entry(at: index)?.entry.term.value }

  /// Nil if the log may be of any length.
  package var last: End? {
    guard let end = endMaximum else { return nil }
    let bare = LogEntry(index: end, term: end == .zero ? .known(.zero) : .unknown)
    let held = entry(at: end, of: limit ?? shown) ?? HeldEntry(bare, line: line(of: end))
    let cut = truncation.flatMap { $0.value.previous == end ? $0.witness(.truncated(from: $0.value)) : nil }
    return End(
      entry: held.entry, isExact: limit == nil || end == .zero, proof: [held.witness, cut].compactMap(\.self))
  }

  /// The last index, if it is certain.
  package var exactEnd: LogIndex? { limit == nil ? endMaximum : nil }

  package var endMaximum: LogIndex? { doubt == nil ? (limit?.end ?? shown.end).value : nil }

  private func entry(at index: LogIndex, of log: ShownLog) -> HeldEntry? {
    guard doubt.map({ index < $0 }) ?? true else { return nil }
    var entry = log[index]
    // Some servers show term 0 for an entry that they have compacted.
    if entry.term == .known(.zero) { entry.term = .unknown }
    return entry.term.isKnown || entry.payload.isKnown ? HeldEntry(entry, line: line(of: index)) : nil
  }

  private func line(of index: LogIndex) -> Cited<HeldEntry.Source>? {
    let place = origins.partitioningIndex { $0.first > index } - 1
    guard place >= 0, index <= origins[place].last else { return nil }
    var line = origins[place].line
    if case .listedLog = line.value, index > .zero {
      let previous = index.previous
      line.value = .listedLog(after: previous == .zero ? .known(.zero) : (limit ?? shown)[previous].term)
    }
    return line
  }

  /// Notes that the trace began before any entry existed, so that a log without a line is empty.
  package mutating func beginEmpty() {
    guard isUntouched else { return }
    isUntouched = false
    limit = nil
    shown.truncate(from: LogIndex(1))
  }

  mutating func forget() {
    self = CarriedLog(keepsAll: shown.keepsAll)
    isUntouched = false
  }

  /// - Parameters:
  ///   - isWhole: whether each kind of change that the trace records has a line every time.
  ///   - showsEffect: whether a change by the request that the event receives would have a line.
  package mutating func follow(
    _ event: TraceEvent, dialect: SourceDialect, isWhole: Bool, showsEffect: Bool = false
  ) {
    change = Change()
    if event.summarizes != nil { forget() }
    guard isWhole else { return shown.follow(event) }
    defer { if event.setsEndOfLog { lastExact = event.position } }
    if event.isStart {
      restart(event, dialect)
      return observe(event)
    }
    if event.observation.moment == .before { observe(event) }
    apply(event, dialect, showsEffect: showsEffect)
    if event.observation.moment == .after { observe(event) }
  }

  private mutating func restart(_ event: TraceEvent, _ dialect: SourceDialect) {
    let followsGap = event.isUnseen && event.observation.isEmpty
    if followsGap { return forget() }
    var earlier = limit ?? shown
    let endsInKnownEntry =
      event.observation.lastLog.value.map { earlier[$0.index].term == .known($0.term) } ?? false
    if let removal = unwrittenRemoval.take(), dialect.durability == .onEvidence, !endsInKnownEntry {
      earlier.forget(from: removal)
    }
    limit = earlier
    shown = ShownLog(keepsAll: shown.keepsAll)
  }

  private mutating func apply(_ event: TraceEvent, _ dialect: SourceDialect, showsEffect: Bool) {
    switch event.kind {
    case .entriesAppended(let batch): return append(batch, event)
    case .logTruncated(let index):
      dropDoubted()
      require(LogEntry(index: index.previous, term: .unknown))
      truncation = Cited(index, by: event)
      change.removesEntries = index <= shown.lastKnownIndex
      noteRemoval(from: index)
      limit = nil
    case .snapshotInstalled(let snapshot): return install(snapshot, event)
    case .committed, .applied, .snapshotTaken:
      if !event.observation.lastLogIndex.isKnown, let entry = event.committedEntry { require(entry) }
    case .persisted(let write):
      if write.lastLogIndex.isKnown, write.lastLogIndex == shown.end { unwrittenRemoval = nil }
    case .messageReceived(let message): return receive(message, showsEffect: showsEffect)
    case .messageSent:
      guard !event.observation.lastLogIndex.isKnown else { return }
      if let end = event.candidateLog?.end, let last = end.index.value {
        require(LogEntry(index: last, term: end.term))
      }
    case .roleChanged:
      let mayRollBack = !dialect.divergences.isDisjoint(
        with: DivergenceSet(.rollsBackAtElection, .rollsBackAtStepDown))
      if mayRollBack { shown.forget(from: shown.lastKnownIndex.next) }
    default: return
    }
    shown.apply(event)
  }

  /// An append replaces the entries from its first index on, unless it repeats them.
  private mutating func append(_ batch: EntryBatch, _ event: TraceEvent) {
    guard batch.count != .known(0) else { return }
    guard batch.isWhole, let first = batch.entries.first, let last = batch.entries.last else {
      isUntouched = false
      doubt = .zero
      limit = nil
      return shown.apply(event)
    }
    if requested.isKnown, last.position == requested { appendsOnRequest = true }
    if appendsOnRequest, doubt ?? .zero >= first.index { doubt = nil }
    dropDoubted()
    require(LogEntry(index: first.index.previous, term: .unknown))
    change.predecessor = entry(at: first.index.previous)
    var longer: ShownLog?
    let mayOverlap = endMaximum.map { first.index <= $0 } ?? true
    if mayOverlap {
      let earlier = limit ?? shown
      change.mayReplaceForgotten = first.index > .zero && first.index <= earlier.lastForgottenPayload
      if let conflict = batch.entries.first(where: earlier.contradicts) {
        change.replaced = entry(at: conflict.index)
        noteRemoval(from: conflict.index)
      } else if last.index < earlier.lastKnownIndex || earlier.holds(last) && !earlier.end.isKnown {
        longer = earlier
      }
    }
    shown.apply(event)
    limit = longer.map(shown.extended)
    // Some servers drop the entries after a repeated batch, and log no truncation.
    if longer != nil { shown.forget(from: last.index.next) }
    guard longer?.holds(last) != true else { return }
    cite(from: first.index, through: last.index, Cited(.append, by: event))
  }

  /// The entries after a snapshot may survive it (Raft §7).
  private mutating func install(_ snapshot: Snapshot, _ event: TraceEvent) {
    let last = snapshot.lastIncludedIndex
    if !appendsOnRequest { dropDoubted() }
    let earlier = limit ?? shown
    if !earlier.holds(LogEntry(index: last, term: snapshot.lastIncludedTerm)) { noteRemoval(from: .zero) }
    shown = earlier
    shown.apply(event)
    limit = earlier.lastKnownIndex > last ? shown.extended(by: earlier) : nil
    doubt = nil
    cite(from: last, through: last, Cited(.snapshot, by: event))
  }

  private mutating func receive(_ message: Message, showsEffect: Bool) {
    switch message.body {
    case .installSnapshotRequest: if !showsEffect { doubt = .zero }
    case .appendEntriesRequest(let request):
      change.predecessor = request.prevLogIndex.value.flatMap { entry(at: $0) }
      guard !appendsOnRequest, !showsEffect, request.entries.count != .known(0) else { return }
      let first = request.prevLogIndex.value?.next ?? .zero
      let changed =
        request.entries.isWhole ? request.entries.entries.first { !shown.holds($0) }?.index : first
      guard let changed else { return }
      doubt = min(doubt ?? changed, changed)
      requested = request.entries.entries.last?.position ?? .unknown
    default: break
    }
  }

  /// A server that accepts a request without entries holds the entry that the request names.
  mutating func learn(fromAccepted request: AppendEntriesRequest, by event: TraceEvent) {
    guard request.entries.count == .known(0), let previous = request.prevLog.value, previous.index > .zero,
      event.message?.body.reachedIndex == previous.index, limit == nil, entry(at: previous.index) == nil
    else { return }
    dropDoubted()
    let isAfterKnownEntries = shown.runs.last?.indices.upperBound ?? .zero < previous.index
    guard isAfterKnownEntries, shown.end.value.mayBeAtLeast(previous.index) else { return }
    shown.hold(LogEntry(index: previous.index, term: .known(previous.term)))
  }

  private mutating func observe(_ event: TraceEvent) {
    guard let index = event.observation.lastLogIndex.value else {
      let state = event.observation
      let held = max(
        state.commitIndex.value ?? .zero, state.lastApplied.value ?? .zero, state.snapshotIndex.value ?? .zero
      )
      if held > .zero { require(LogEntry(index: held, term: .unknown)) }
      if held > shown.end.value ?? held { shown.forget() }
      return shown.observe(event)
    }
    let last = LogEntry(index: index, term: event.observation.lastLogTerm)
    let isRepeated = limit == nil && shown.ends(in: last) && event.observedLog == nil
    if isRepeated {
      shown.observeSnapshot(event.observation)
    } else {
      moveEnd(to: last, event)
    }
    // Some servers show the end of their log without their snapshot, or a term of 0 for it.
    let hidesSnapshot = index < event.observation.snapshotIndex.value ?? .zero
    if hidesSnapshot {
      doubt = .zero
    } else if last.term.value.isKnownAbove(.zero) {
      doubt = nil
    }
  }

  private mutating func moveEnd(to last: LogEntry, _ event: TraceEvent) {
    let earlierSnapshot = (limit ?? shown).snapshotIndex.value ?? .zero
    if !event.isStart, let listed = event.observedLog { noteReplacement(by: listed.entries) }
    if !last.term.isKnown { dropDoubted() }
    require(last)
    let wasHeld = shown.holds(last)
    limit = nil
    shown.observe(event, keepsEntries: !change.isUnexplained)
    if let log = event.observedLog, let listed = log.entries.last {
      let first = log.earlierRuns.first ?? log.base
      cite(from: first.index, through: last.index, Cited(.listedLog(after: .unknown), by: event))
      if !listed.payload.isKnown { cite(from: last.index, through: last.index, Cited(.logEnd, by: event)) }
    } else if !wasHeld || event.isStart {
      cite(from: last.index, through: last.index, Cited(.logEnd, by: event))
    }
    if last.index < earlierSnapshot, !event.observation.snapshotIndex.isKnown { doubt = .zero }
  }

  /// Logs that agree in their last common entry agree before it too (Raft §5.3), so most states need no search.
  private mutating func noteReplacement(by listed: [LogEntry]) {
    let end = shown.lastKnownIndex
    guard let common = listed.last(where: { $0.index <= end }), shown.contradicts(common) else { return }
    change.replaced = listed.first(where: shown.contradicts).flatMap { entry(at: $0.index) }
  }

  /// Notes that the log has an entry, which confirms a prefix of `limit`.
  private mutating func require(_ entry: LogEntry) {
    isUntouched = false
    let isBeyondEnd = endMaximum.map { entry.index > $0 } ?? false
    let hasOtherTerm =
      entry.term.value.isKnownAbove(.zero) && !(limit ?? shown)[entry.index].term.agrees(with: entry.term)
    if isBeyondEnd || hasOtherTerm {
      change.isUnexplained = doubt == nil
      let led = lastInOffice.flatMap { $0.term < entry.term.value ?? .zero ? $0.line : nil }
      change.lastExact = [lastExact, led].compactMap(\.self).max()
      limit = nil
      if hasOtherTerm { doubt = .zero }
    } else if var confirmed = limit, entry.index >= shown.lastKnownIndex {
      if confirmed.end == .known(entry.index) {
        limit = nil
      } else {
        confirmed.forget(from: entry.index.next)
      }
      shown = confirmed
    }
  }

  private mutating func dropDoubted() {
    guard let first = doubt.take() else { return }
    shown.forget(from: first)
    limit?.forget(from: first)
    dropOrigins(from: first)
  }

  private mutating func noteRemoval(from index: LogIndex) {
    isUntouched = false
    unwrittenRemoval = min(unwrittenRemoval ?? index, index)
    dropOrigins(from: index)
  }

  private mutating func dropOrigins(from index: LogIndex) {
    while let last = origins.last, last.first >= index { origins.removeLast() }
    if let last = origins.last, last.last >= index { origins[origins.count - 1].last = index.previous }
  }

  private mutating func cite(from first: LogIndex, through last: LogIndex, _ line: Cited<HeldEntry.Source>) {
    dropOrigins(from: first)
    truncation = nil
    let maximum = shown.hasOldPayloads ? 2 * ShownLog.termlessMaximum : Self.originMaximum
    if origins.count >= maximum { origins.removeFirst(origins.count - maximum / 2) }
    origins.append(Origin(first: first, last: last, line: line))
  }
}

extension TraceEvent {
  fileprivate var setsEndOfLog: Bool { kind.name == .entriesAppended || observation.lastLogIndex.isKnown }
}
