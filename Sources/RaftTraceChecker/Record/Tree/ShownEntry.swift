/// An entry that a line shows in a log or in a request, with the term of the entry before it.
struct ShownEntry {
  enum Source {
    case append
    case apply
    case listedLog
    /// A request of this server, in this term.
    case request(from: ServerID, Observed<Term>)
  }

  var entry: LogEntry
  var previousTerm: Term?
  var line: Cited<Source>
  /// The entry before it, if another line shows that.
  var predecessor: HeldEntry?

  /// Whether the term before it holds only if no line is missing.
  var isParentCarried: Bool { predecessor?.isTermCarried == true }

  /// What its own line states.
  var stated: ShownEntry { isParentCarried ? ShownEntry(entry: entry, line: line) : self }

  /// The position before it; some servers show term 0 for an entry that they have compacted.
  var parent: LogPosition? {
    guard let previousTerm, previousTerm > .zero || entry.index == LogIndex(1) else { return nil }
    return LogPosition(term: entry.index == LogIndex(1) ? .zero : previousTerm, index: entry.index.previous)
  }

  var witness: Witness {
    switch line.value {
    case .append: return line.witness(.appended(entry))
    case .apply: return line.witness(.applied(entry))
    case .listedLog: return proofOfParent.last ?? line.witness(.appended(entry))
    case .request(let sender, let term):
      let request = AppendEntriesRequest(entries: EntryBatch(count: .unknown, entries: [entry]))
      let message = Message(
        source: sender, destination: .unknown, term: term, body: .appendEntriesRequest(request))
      return line.witness(sender == line.server ? .sent(message) : .received(message))
    }
  }

  var proofOfParent: [Witness] {
    guard let previousTerm else { return [] }
    let earlier = predecessor?.line?.position == line.position ? nil : predecessor?.witness
    return [earlier, line.witness(.entryFollows(entry, prevTerm: previousTerm))].compactMap(\.self)
  }
}

extension EventContext {
  /// Every entry that an event shows.
  ///
  /// A request's prevLogTerm shows a log only once the request is accepted, unless responses have no lines.
  @inline(__always)
  func forEachEntry(of event: TraceEvent, _ body: (ShownEntry) -> Void) {
    if let log = event.observedLog {
      forEach(of: log.entries, after: HeldEntry(log.base, line: nil), Cited(.listedLog, by: event), body)
    }
    if let type = event.messageType {
      let mayShowEntries =
        type == .appendEntriesRequest || type == .appendEntriesResponse && state.answered != nil
      if mayShowEntries, let message = event.message { forEachEntry(of: message, event, body) }
      return
    }
    switch event.kind {
    case .entriesAppended(let batch):
      forEach(of: batch.entries, after: state.predecessor(of: batch, event), Cited(.append, by: event), body)
    case .applied(let entry): body(ShownEntry(entry: entry, line: Cited(.apply, by: event)))
    default: break
    }
  }

  private func forEachEntry(of message: Message, _ event: TraceEvent, _ body: (ShownEntry) -> Void) {
    switch message.body {
    case .appendEntriesRequest(let request):
      let line = Cited(ShownEntry.Source.request(from: message.source, message.term), by: event)
      forEach(
        of: request.entries.entries, after: dialect.showsMessages ? nil : request.predecessor, line, body)
    case .appendEntriesResponse(let response) where dialect.showsMessages:
      guard let request = state.acceptedRequest(by: event), var first = request.value.entries.entries.first,
        response.matchIndex.value.mayBeAtLeast(first.index), let leader = message.destination.value
      else { return }
      first.payload = .unknown
      let source = ShownEntry.Source.request(from: leader, state.answered?.message.term ?? .unknown)
      forEach(
        of: [first], after: request.value.predecessor, Cited(source, at: request.position, of: event.server),
        body)
    default: break
    }
  }

  private func forEach(
    of entries: [LogEntry], after predecessor: HeldEntry?, _ line: Cited<ShownEntry.Source>,
    _ body: (ShownEntry) -> Void
  ) {
    var previous = predecessor
    for entry in entries {
      if previous?.entry.index.next != entry.index { previous = nil }
      body(
        ShownEntry(entry: entry, previousTerm: previous?.entry.term.value, line: line, predecessor: previous))
      previous = HeldEntry(entry, line: nil)
    }
  }
}

extension AppendEntriesRequest {
  /// Some leaders send term 0 for an entry that they have compacted.
  fileprivate var predecessor: HeldEntry? {
    guard let previous = prevLog.value, previous.term > .zero || previous.index == .zero else { return nil }
    return HeldEntry(LogEntry(index: previous.index, term: .known(previous.term)), line: nil)
  }
}
