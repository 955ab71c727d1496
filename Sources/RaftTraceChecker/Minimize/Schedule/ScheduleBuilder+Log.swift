import RaftModel
import TraceFormat

/// Appends, truncations, commits and applies.
extension ScheduleBuilder {
  /// Entries that a leader appends outside of a request come from clients, except for the no-op that begins its term.
  mutating func takeEntries(_ batch: EntryBatch, _ line: Line) -> Int? {
    let i = line.server
    guard batch.count != .known(0) else { return join(line) }
    guard self[i].role == .leader || createsEntries(i), !isRequested(batch, i) else {
      return takeFollowerEntries(batch, line)
    }
    guard let step = steps.open(of: i) else { return takeCommands(batch, line) }
    if steps[step].isProposal, !steps[step].hasAppended { return takeProposedEntry(batch, step, line) }
    if steps[step].hasWon, !steps[step].hasAppended, let entry = batch.entries.first,
      batch.count == .known(1),
      isNoOperation(entry, i)
    {
      features.options.appendsNoOperation = true
      steps[step].hasAppended = true
      store(.noOperation(term: entry.term.value ?? self[i].currentTerm), entry, i)
      return join(line, step)
    }
    return takeCommands(batch, line)
  }

  /// Whether the server's open step proposes a configuration whose entry has not been appended yet.
  private func createsEntries(_ i: ServerID) -> Bool {
    steps.open(of: i).map { steps[$0].isProposal && !steps[$0].hasAppended } ?? false
  }

  /// Whether the entries come from the request that is being handled, which only a faulty leader would store.
  private func isRequested(_ batch: EntryBatch, _ i: ServerID) -> Bool {
    guard let step = steps.open(of: i), !steps[step].isAnswered, !steps[step].hasAppended,
      let request = steps[step].action.received, request.kind == .appendEntriesRequest,
      let first = batch.entries.first
    else { return false }
    guard first.index > request.prevLog.index, first.index <= request.lastNewIndex else { return false }
    let place = Int(first.index.rawValue - request.prevLog.index.rawValue) - 1
    return first.term == .known(request.entries[place].term)
  }

  private func isNoOperation(_ entry: LogEntry, _ i: ServerID) -> Bool {
    let term = entry.term.value ?? self[i].currentTerm
    if isOwn { return payloads.recognized(entry, term: term)?.isNoOperation ?? false }
    // The payload does not identify a no-op, so this is one if every new leader appends at once.
    return survey.appendsUponWinning
  }

  private mutating func takeFollowerEntries(_ batch: EntryBatch, _ line: Line) -> Int? {
    let i = line.server
    let step = implyRequest(line) ?? join(line)
    for entry in batch.entries { store(payloads.entry(entry, term: self[i].log.lastTerm, at: i), entry, i) }
    if !batch.isWhole { storeUnseen(of: step.flatMap { steps[$0].action.received }, i) }
    self[i].logChanges()
    return step
  }

  private mutating func takeCommands(_ batch: EntryBatch, _ line: Line) -> Int? {
    let i = line.server
    var step: Int?
    for (number, entry) in batch.entries.enumerated() {
      let append = number == 0 ? awaitingStep(i) ?? beginAppend(line) : beginAppend(line)
      steps[append].awaitsEntry = false
      steps[append].hasAppended = true
      step = join(line, append)
      let term = entry.term.value ?? self[i].currentTerm
      store(payloads.recognized(entry, term: term) ?? .command(term: term, from: i), entry, i)
    }
    // Entries that the line counts but does not list become commands too, up to 64 per batch.
    for _ in batch.entries.count..<max(batch.entries.count, min(batch.count.value ?? 1, 64)) {
      step = beginAppend(line)
      storeUnseen(.command(term: self[i].currentTerm, from: i), i)
    }
    if !batch.isWhole { self[i].log.isKnown = false }
    return step
  }

  /// Stores an entry that no line lists, as Raft would have it.
  private mutating func storeUnseen(_ entry: ServerLog.Entry, _ i: ServerID) {
    self[i].log.append(entry, at: self[i].log.lastIndex.next)
    self[i].log.isKnown = false
  }

  /// Stores the entries of an accepted request, if no line lists them.
  mutating func storeUnseen(of request: Packet?, _ i: ServerID) {
    defer { self[i].log.isKnown = false }
    guard let request, request.kind == .appendEntriesRequest else { return }
    for k in 0..<request.entries.count {
      let index = request.index(ofEntry: k)
      if self[i].log.term(at: index) == request.entries[k].term { continue }
      self[i].log.append(request.entries[k], at: index)
    }
  }

  /// Infers a leader's client commands from the entries that it sends, if the trace shows no appends.
  mutating func implyCommands(_ message: Message, _ i: ServerID) {
    guard !survey.events.contains(.entriesAppended), self[i].role == .leader,
      case .appendEntriesRequest(let request) = message.body
    else { return }
    let listed = request.entries.entries.last?.index
    let counted = request.prevLogIndex.value.map {
      LogIndex($0.rawValue + UInt64(max(0, request.entries.count.value ?? 0)))
    }
    guard let end = listed ?? counted, end > self[i].log.lastIndex,
      end.rawValue - self[i].log.lastIndex.rawValue <= Self.impliedMaximum
    else { return }
    while self[i].log.lastIndex < end {
      begin(.clientAppend(i), at: i, nil)
      storeUnseen(.command(term: self[i].currentTerm, from: i), i)
    }
  }

  /// If a leader sends more unseen entries than this, they predate the trace.
  private static let impliedMaximum: UInt64 = 64

  private func awaitingStep(_ i: ServerID) -> Int? {
    steps.open(of: i).flatMap { steps[$0].awaitsEntry ? $0 : nil }
  }

  mutating func beginAppend(_ line: Line, awaitsEntry: Bool = false) -> Int {
    let i = line.server
    if !awaitsEntry { implyAbortedTransfer(at: i) }
    let step = begin(.clientAppend(i), at: i, line)
    steps[step].awaitsEntry = awaitsEntry
    return step
  }

  /// Aborts the leader's transfer, if any: it begins no command, change or other transfer during one.
  mutating func implyAbortedTransfer(at i: ServerID) {
    guard self[i].transferTarget != nil else { return }
    begin(.abortTransfer(i), at: i, nil)
    self[i].transferTarget = nil
  }

  private mutating func takeProposedEntry(_ batch: EntryBatch, _ step: Int, _ line: Line) -> Int? {
    let i = line.server
    steps[step].hasAppended = true
    for entry in batch.entries {
      let term = entry.term.value ?? self[i].currentTerm
      store(.membership(term: term, steps[step].proposal ?? .none), entry, i)
    }
    if !batch.isWhole { self[i].log.isKnown = false }
    return join(line, step)
  }

  private mutating func store(_ entry: ServerLog.Entry, _ shown: LogEntry, _ i: ServerID) {
    payloads.note(entry, of: shown)
    self[i].log.append(entry, at: shown.index)
    if !shown.term.isKnown { self[i].log.isKnown = false }
    self[i].logChanges()
  }

  mutating func takeTruncation(_ index: LogIndex, _ line: Line) -> Int? {
    let step = implyRequest(line) ?? join(line)
    self[line.server].log.truncate(from: index)
    self[line.server].logChanges()
    return step
  }

  mutating func takeCommit(_ advance: CommitAdvance, _ line: Line) -> Int? {
    let i = line.server
    let implied =
      self[i].role == .leader ? implyAcknowledgements(upTo: advance.index, line) : implyRequest(line)
    let step = implied ?? join(line)
    self[i].set(commitIndex: advance.index)
    if let step { steps[step].hasCommitted = true }
    return step
  }

  mutating func takeApplied(_ entry: LogEntry, _ line: Line) -> Int? {
    let i = line.server
    self[i].set(lastApplied: entry.index)
    guard features.options.appliesSeparately else { return join(line) }
    return begin(.apply(i), at: i, line)
  }
}
