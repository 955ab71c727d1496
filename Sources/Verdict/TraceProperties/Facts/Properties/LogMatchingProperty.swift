import TraceCore

extension PropertyKind {
  public static let logMatching = PropertyKind(
    invariant: "LogMatching", checkedBy: LogMatchingProperty.self,
    why: """
      A leader creates one entry per index in its term, and a follower accepts it only if its log contains the entry \
      that precedes it in the leader's log. Every comparison of logs by their last entry depends on this property.
      """,
    needs: ["terms of adjacent entries, or payloads"], quotesPayloads: true)
}

/// If two logs hold an entry with the same index and term, the logs are identical up to it.
///
/// Raft §5.3 and Figure 3.
///
/// By induction it is enough that an entry's index and term determine its payload and the term of the entry before it; both are
/// compared whenever a line shows them. In a complete trace, earlier lines give the predecessor of an append. Old entries are
/// forgotten, so memory does not grow with the log.
///
/// A request's prevLogTerm shows a log only if the request is accepted. Some leaders send term 0 for an entry that they have compacted.
struct LogMatchingProperty: FactProperty {
  private struct Key: MixedKey {
    var group: Int
    var position: LogPosition

    var mixed: UInt64 {
      position.index.spread(inLog: position.term.rawValue.mixed &+ UInt64(group))
    }
  }

  /// What the first lines showed of an entry, and where.
  private struct Known {
    var payload: PayloadHash?
    var payloadLine = Line()
    var previousTerm: Term?
    var previousLine = Line()
  }

  /// A line, kept small; it becomes a witness when it is needed.
  private struct Line {
    var position = SourcePosition(file: FileID(0), line: 0)
    var server = ServerID(0)
    var isApplied = false

    func witness(of entry: LogEntry) -> Witness { witness(isApplied ? .applied(entry) : .appended(entry)) }

    func witness(_ statement: Statement) -> Witness {
      Witness(position: position, server: server, statement: statement)
    }
  }

  /// A request that a server has received and not answered yet.
  private struct Request {
    var first: LogEntry?
    var previousTerm: Term?
    var leader: ServerID
    var rpc: UInt64?
    var position: SourcePosition
    /// Whether an earlier request may still be unanswered.
    var overlaps: Bool
  }

  private var latestRequests = SlotArray<Request?>(nil)
  private var entries = BoundedTable<Key, Known>(capacity: 1 << 17)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    switch event.kind {
    case .entriesAppended(let batch):
      note(batch, after: context.end(before: batch, of: event), event, context, &findings)
    case .applied(let entry): note(entry, previous: nil, event, context, &findings)
    case .start: latestRequests[context.slot] = nil
    default: if let message = event.message { note(message, event, context, &findings) }
    }
  }

  private mutating func note(
    _ message: Message, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    switch message.body {
    case .appendEntriesRequest(let request):
      let previous = request.prevLog.value.flatMap { $0.term > .zero || $0.index == .zero ? $0 : nil }
      // Where responses have no lines, a request is all that shows its leader's log.
      let awaitsResponse = context.dialect.showsMessages
      note(request.entries, after: awaitsResponse ? nil : previous, event, context, &findings)
      guard awaitsResponse, event.kind.name == .messageReceived else { return }
      let first = request.entries.entries.first
      latestRequests[context.slot] = Request(
        first: first?.index == previous?.index.next ? first : nil, previousTerm: previous?.term,
        leader: message.source, rpc: event.rpc, position: event.position,
        overlaps: latestRequests[context.slot] != nil)
    case .appendEntriesResponse(let response) where event.kind.name == .messageSent:
      guard let request = latestRequests[context.slot].take(), var first = request.first,
        response.success == .known(true), response.matchIndex.value ?? first.index >= first.index,
        message.destination == .known(request.leader), event.rpc == request.rpc,
        request.rpc != nil || !request.overlaps
      else { return }
      var receipt = event
      receipt.position = request.position
      first.payload = .unknown
      note(first, previous: request.previousTerm, receipt, context, &findings)
    default: break
    }
  }

  private mutating func note(
    _ batch: EntryBatch, after previous: LogPosition?, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    var previous = previous
    for entry in batch.entries {
      let isNeighbour = previous.map { $0.index.next == entry.index } ?? false
      note(entry, previous: isNeighbour ? previous?.term : nil, event, context, &findings)
      previous = entry.position.value
    }
  }

  private mutating func note(
    _ entry: LogEntry, previous: Term?, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    guard let position = entry.position.value, previous != nil || entry.payload.isKnown else { return }
    let key = Key(group: context.group, position: position)
    let line = Line(position: event.position, server: event.server, isApplied: event.showsAppliedEntry)
    let known = entries.update(key, initial: Known()) { known in
      let earlier = known
      if known.payload == nil, let payload = entry.payload.value {
        (known.payload, known.payloadLine) = (payload, line)
      }
      if known.previousTerm == nil, let previous {
        (known.previousTerm, known.previousLine) = (previous, line)
      }
      return earlier
    }
    if let payload = entry.payload.value, let earlier = known.payload {
      findings.tested()
      if payload != earlier {
        let first = LogEntry(index: entry.index, term: entry.term, payload: .known(earlier))
        findings.violate(
          Violation(
            property: .logMatching, group: event.group, clash: .entriesDiffer(position.index, position.term),
            witnesses: [known.payloadLine.witness(of: first), line.witness(of: entry)]))
      }
    }
    if let previous, let earlier = known.previousTerm {
      findings.tested()
      if previous != earlier {
        let first = known.previousLine.witness(.entryFollows(entry, prevTerm: earlier))
        findings.violate(
          Violation(
            property: .logMatching, group: event.group,
            clash: .predecessorsDiffer(position, earlier, previous),
            witnesses: [first, line.witness(.entryFollows(entry, prevTerm: previous))]))
      }
    }
  }
}
