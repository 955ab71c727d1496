import SafetyRules

/// Gives a recorded state the best log that its line allows: a stated one, the carried one, or an inferred one.
struct LogReader {
  /// Whether the server has sent, acknowledged or used entries that no line has appended.
  private var outrunsCarriedLog = false
  private var hasSnapshot = false
  private var hasCommitted = false
  private var snapshotIndex = LogIndex.zero

  /// - Parameter showsLog: whether the event's observation is that of the resulting state.
  mutating func follow(
    _ event: TraceEvent, _ context: EventContext?, showsLog: Bool, _ state: inout RecordedState
  ) {
    if event.name == .snapshotTaken { hasSnapshot = true }
    if state.deed == .installs { hasSnapshot = true }
    if state.commitIndex > .zero { hasCommitted = true }
    let shownSnapshot = event.observation.snapshotIndex.value ?? snapshotIndex
    state.movesSnapshot = shownSnapshot != snapshotIndex
    snapshotIndex = shownSnapshot
    if showsLog, observe(event, context, &state) { return }
    if state.deed == .appends { outrunsCarriedLog = false }
    if let index = event.configurationIndex, index > state.log.reach {
      outrunsCarriedLog = true
      state.log.end = index
    }
    if state.deed == .sendsAcknowledgement, state.quoted?.index ?? .zero > state.log.reach {
      outrunsCarriedLog = true
    }
    if state.deed == .sendsAsLeader, event.message?.body.reachedIndex ?? .zero > state.log.reach {
      outrunsCarriedLog = true
    }
    if !outrunsCarriedLog, let context, takeCarriedLog(context, &state) { return state.logBasis = .carried }
    infer(event, context, &state)
  }

  /// Takes the log that a line states, and returns whether it states one.
  @discardableResult
  mutating func observe(_ event: TraceEvent, _ context: EventContext?, _ state: inout RecordedState) -> Bool {
    if let listed = event.observedLog {
      state.log = .unknown
      listed.forEachEarlierRun { state.log.append($0.term.value, from: $0.index, through: $1) }
      state.log.append(listed.base.term.value, from: listed.base.index, through: listed.base.index)
      state.log.append(listed.entries)
      state.logBasis = .stated
      return true
    }
    guard let end = event.observation.lastLogIndex.value else { return false }
    // Some servers show the end of their log without their snapshot.
    let mayHideSnapshot = event.observation.lastHeldIndex != end
    if mayHideSnapshot, hasSnapshot || state.commitIndex > end || event.observation.snapshotIndex.isKnown {
      state.log = .unknown
      state.logBasis = .inferred
      return true
    }
    outrunsCarriedLog = false
    state.mayHideSnapshot = mayHideSnapshot && hasCommitted
    let term = event.observation.lastLogTerm.value
    let isRepeated = state.log.end == end && state.log.term(at: end) == term && state.logBasis != .inferred
    let hasEntries = isRepeated || context.map { takeCarriedLog($0, &state) } == true
    if !hasEntries { state.log = KnownLog(endingAt: end, term: term) }
    state.logBasis = !hasEntries ? .stated : term == nil && end > .zero ? .statedIndex : .statedEnd
    return true
  }

  /// Returns false if the end of the carried log is unknown.
  private func takeCarriedLog(_ context: EventContext, _ state: inout RecordedState) -> Bool {
    guard context.state.isWhole, let end = context.state.log.exactEnd else { return false }
    let runs = context.state.log.shown.runs
    let own = state.log.lastKnown
    if let last = runs.last, state.logBasis != .inferred, last.term == own.term,
      state.log.term(at: min(last.indices.lowerBound, own.index)) == own.term
    {
      state.log.append(last.term, from: last.indices.upperBound, through: last.indices.upperBound)
    } else {
      state.log = .unknown
      for run in runs.suffix(KnownLog.runMaximum) {
        state.log.append(run.term, from: run.indices.lowerBound, through: run.indices.upperBound)
      }
    }
    state.log.end = end
    return true
  }

  private func infer(_ event: TraceEvent, _ context: EventContext?, _ state: inout RecordedState) {
    state.logBasis = .inferred
    switch event.kind {
    case .logTruncated(let index): return state.log.truncate(from: index)
    case .entriesAppended(let batch): state.log.include(batch.entries)
    case .snapshotInstalled(let snapshot):
      state.log.include([LogEntry(index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm)])
    case .messageSent(let message) where state.deed == .sendsAsLeader: state.log.include(entriesOf: message)
    case .messageSent where state.deed == .sendsAcknowledgement:
      if let request = context?.state.answered {
        state.log.include(entriesOf: request.message)
      } else if let promise = state.quoted, promise.index > state.log.reach {
        state.log.append(promise.term, from: promise.index, through: promise.index)
      }
    default: return
    }
    state.log.end = nil
  }
}

extension KnownLog {
  fileprivate mutating func append(_ entries: some Sequence<LogEntry>) {
    for entry in entries { append(entry.term.value, from: entry.index, through: entry.index) }
  }

  /// Adds entries, unless the log has them already.
  fileprivate mutating func include(_ entries: [LogEntry]) {
    append(entries.drop { term(at: $0.index) == $0.term.value })
  }

  fileprivate mutating func include(entriesOf message: Message) {
    guard case .appendEntriesRequest(let request) = message.body else { return }
    include(request.entries.entries)
  }
}

extension TraceEvent {
  /// The entry of a configuration, for which some programs write no other line.
  fileprivate var configurationIndex: LogIndex? {
    switch kind {
    case .configurationProposed(let change), .configurationInUse(let change): change.index.value
    default: nil
    }
  }
}
