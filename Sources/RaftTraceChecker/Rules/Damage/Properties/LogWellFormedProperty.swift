extension PropertyKind {
  public static let logWellFormed = PropertyKind(
    invariant: "LogWellFormed", checkedBy: LogWellFormedProperty.self,
    why: """
      Leaders append entries of their own term at the end of a log whose terms are older, so terms never decrease along a log. \
      Comparing logs by their last entry (§5.4.1) depends on this property.
      """,
    needs: ["the terms of log entries"])
}

/// Entries follow each other without gaps, with terms that never fall and are not ahead of the server's own.
///
/// Raft §5.3 and §5.4.1 · Verdi: sorted, term sanity.
///
/// Checked within one event: its entries, and their predecessor if the event or the carried log shows it.
/// A server may hold the entries of term 1 with which its cluster was founded before it
/// enters any term.
struct LogWellFormedProperty: FactProperty {
  private var hasEnteredTerm = SlotArray<Bool>(false)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if context.dialect.mayBeNewServer(event) { hasEnteredTerm[context.slot] = false }
    if event.observation.currentTerm.value.isKnownAbove(.zero) { hasEnteredTerm[context.slot] = true }
    if let lastLogTerm = event.observation.lastLogTerm.value, let term = event.observation.currentTerm.value {
      findings.tested()
      if lastLogTerm > term, lastLogTerm > Term(1) || hasEnteredTerm[context.slot] {
        violateAhead(lastLogTerm, term, event.witness(.inTerm(term)), event, &findings)
      }
    }
    if let log = event.observedLog {
      evaluate(EntryBatch(log.entries), after: log.base.term.value, atMost: nil, event, &findings)
    }
    if case .entriesAppended(let batch) = event.kind {
      let predecessor = context.state.predecessor(of: batch, event)
      evaluate(
        batch, after: predecessor?.entry.term.value, isCarried: predecessor?.isTermCarried == true,
        atMost: event.termAfter, event, &findings)
      checkGap(batch, event, &findings)
    } else if let message = event.message, case .appendEntriesRequest(let request) = message.body {
      evaluate(
        request.entries, after: request.prevLogTerm.value, atMost: message.term.value, event, &findings)
    }
  }

  private func checkGap(_ batch: EntryBatch, _ event: TraceEvent, _ findings: inout Findings) {
    guard event.observation.moment == .before, let last = event.observation.lastHeldIndex, batch.isWhole,
      let first = batch.entries.first
    else { return }
    findings.tested()
    guard first.index > last.next else { return }
    findings.violate(
      .entryGap(event.server, expected: last.next, found: first.index), at: event,
      witnesses: [event.witness(.appended(first))])
  }

  private func evaluate(
    _ batch: EntryBatch, after prevTerm: Term?, isCarried: Bool = false, atMost currentTerm: Term?,
    _ event: TraceEvent, _ findings: inout Findings
  ) {
    // The entries of a request need not be in the server's log.
    func witness(_ ofOwnLog: Statement) -> Witness {
      switch event.kind {
      case .messageSent(let message): event.witness(.sent(message))
      case .messageReceived(let message): event.witness(.received(message))
      default: event.witness(ofOwnLog)
      }
    }
    var previousTerm = prevTerm
    var previousIndex: LogIndex?
    for entry in batch.entries {
      if batch.isWhole, let previousIndex, entry.index != previousIndex.next {
        findings.violate(
          .entryGap(event.server, expected: previousIndex.next, found: entry.index), at: event,
          witnesses: [witness(.appended(entry))])
      }
      previousIndex = entry.index
      guard let term = entry.term.value else {
        previousTerm = nil
        continue
      }
      findings.tested()
      if let previousTerm, term < previousTerm {
        findings.assuming(Needs(isCarried: isCarried && entry == batch.entries.first)) {
          $0.violate(
            .entryTermFalls(event.server, entry, after: previousTerm), at: event,
            witnesses: [witness(.entryFollows(entry, prevTerm: previousTerm))])
        }
      }
      if let currentTerm, term > currentTerm {
        violateAhead(term, currentTerm, witness(.appended(entry)), event, &findings)
      }
      previousTerm = term
    }
  }

  private func violateAhead(
    _ entryTerm: Term, _ term: Term, _ witness: Witness, _ event: TraceEvent, _ findings: inout Findings
  ) {
    findings.violate(
      .entryTermAheadOfServer(event.server, entryTerm: entryTerm, currentTerm: term), at: event,
      witnesses: [witness])
  }
}
