extension PropertyKind {
  public static let committedNeverOverwritten = PropertyKind(
    invariant: "CommittedNeverOverwritten", checkedBy: CommittedNeverOverwrittenProperty.self,
    repeating: [.committedNotTruncated],
    why: """
      A committed entry is in every later leader's log, so no leader can ask a server to replace one. A truncation at or \
      below the commit index means that a leader without the entry was elected, or that the entry was never committed.
      """,
    needs: ["a commit, then that server's last log index"], quotesPayloads: true)
}

/// A server never deletes or overwrites an entry that it knows to be committed.
///
/// Raft §5.3, §5.4 · CCF: the committed log is append-only.
///
/// One server's lines suffice. A follower's commit binds only that incarnation, because its disk may still hold entries that it
/// replaced in memory. A leader's commit also binds later incarnations, because its disk holds a prefix of its log.
struct CommittedNeverOverwrittenProperty: FactProperty {
  private struct Committed {
    var index: LogIndex
    /// An upper bound on the terms of the entries up to the index, if known.
    var latestTerm: Term?
    var witness: Witness

    /// Whether an entry has a committed index, and a higher term than any committed entry.
    func isExceeded(by entry: LogEntry) -> Bool {
      entry.index <= index && entry.term.value.isKnownAbove(latestTerm ?? Term(.max))
    }
  }

  private var committed = SlotArray<Committed?>(nil)
  /// The server's last commit as leader, and how much of it later restarts recovered.
  private var led = SlotArray<(commit: Committed, kept: LogIndex)?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart { committed[context.slot] = nil }
    // One event may truncate entries and commit their replacements, so it is checked against the earlier commit index.
    if event.observation.moment == .before {
      note(event.observation.commitIndex.value, atMost: event.observation.currentTerm.value, event, context)
    }
    if event.messageType == nil { considerAsLeader(event, context, &findings) }
    if let known = committed[context.slot] { evaluate(event, known, context, &findings) }
    note(event.observation.commitIndex.value, atMost: event.observation.currentTerm.value, event, context)
    noteEffect(event, context)
  }

  /// Checks a truncation against what the server committed as leader in an earlier incarnation.
  private mutating func considerAsLeader(
    _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    let slot = context.slot
    switch event.kind {
    case .committed(let commit) where event.shownRole == .leader && !context.dialect.reusesIdentities:
      led[slot] = (
        Committed(index: commit.index, witness: event.witness(ofCommit: commit.index)), commit.index
      )
    case .start:
      if let last = event.observation.lastLogIndex.value, let kept = led[slot]?.kept {
        led[slot]?.kept = min(kept, last)
      }
    case .logTruncated(let index):
      guard let (commit, kept) = led[slot], index <= kept else { return }
      led[slot] = nil
      // The main check covers what this incarnation has committed.
      guard index > committed[slot]?.index ?? .zero else { return }
      findings.tested()
      violate(index, commit, event.witness(.truncated(from: index)), event, &findings)
    default: break
    }
  }

  private func evaluate(
    _ event: TraceEvent, _ known: Committed, _ context: EventContext, _ findings: inout Findings
  ) {
    if case .logTruncated(let index) = event.kind {
      findings.tested()
      if index <= known.index {
        violate(index, known, event.witness(.truncated(from: index)), event, &findings)
      }
    }
    if case .entriesAppended(let batch) = event.kind {
      evaluate(batch.entries, event, known, context, &findings)
      let rewritesCommitted = (batch.entries.first?.index).mayBeAtMost(known.index)
      if rewritesCommitted, context.state.log.change.mayReplaceForgotten { findings.cannotCompare(at: event) }
    } else if let old = context.state.log.change.replaced, let listed = event.observedLog,
      event.isState(in: context.dialect)
    {
      let appended = listed.entries.filter { $0.index >= old.entry.index }
      findings.assuming(context.state.premises) { evaluate(appended, event, known, context, &$0) }
    }
    guard let last = event.observation.lastHeldIndex else { return }
    findings.tested()
    if last < known.index { violate(last.next, known, event.logEndWitness, event, &findings) }
  }

  /// An entry at a committed index has overwritten one if it differs from it, or has a higher term than any committed entry.
  private func evaluate(
    _ entries: [LogEntry], _ event: TraceEvent, _ known: Committed, _ context: EventContext,
    _ findings: inout Findings
  ) {
    guard let old = context.state.log.change.replaced, old.entry.index <= known.index,
      let new = entries.first(where: { $0.index == old.entry.index })
    else { return evaluateTerms(of: entries, event, known, &findings) }
    // A term that is too high needs no carried log.
    let isProvenByTerm = event.name == .entriesAppended && entries.contains(where: known.isExceeded)
    if isProvenByTerm, !context.state.premises.isEmpty {
      return evaluateTerms(of: entries, event, known, &findings)
    }
    findings.assuming(context.state.premises) { findings in
      findings.tested()
      findings.violate(
        .committedEntryLost(event.server, commitIndex: known.index, from: new.index), at: event,
        witnesses: [old.witness, known.witness, event.witness(.appended(new))].compactMap(\.self))
    }
  }

  private func evaluateTerms(
    of entries: [LogEntry], _ event: TraceEvent, _ known: Committed, _ findings: inout Findings
  ) {
    guard known.latestTerm != nil else { return }
    for entry in entries where entry.index <= known.index && entry.term.isKnown {
      findings.tested()
      guard known.isExceeded(by: entry) else { continue }
      return violate(entry.index, known, event.witness(.appended(entry)), event, &findings)
    }
  }

  private func violate(
    _ index: LogIndex, _ known: Committed, _ witness: Witness, _ event: TraceEvent, _ findings: inout Findings
  ) {
    findings.violate(
      .committedEntryLost(event.server, commitIndex: known.index, from: index), at: event,
      witnesses: [known.witness, witness])
  }

  /// Records a commit index; the server's term bounds the terms of its entries.
  ///
  /// A commit index beyond the end of the log binds only the entries that the server has, because it cannot lose others.
  private mutating func note(
    _ index: LogIndex?, atMost term: Term?, _ event: TraceEvent, _ context: EventContext
  ) {
    guard let index else { return }
    let held = min(index, event.observation.lastHeldIndex ?? index)
    guard held > committed[context.slot]?.index ?? .zero else { return }
    committed[context.slot] = Committed(
      index: held, latestTerm: term, witness: event.witness(ofCommit: index))
  }

  /// Takes in what the event itself commits, which a state shown before it does not reflect.
  private mutating func noteEffect(_ event: TraceEvent, _ context: EventContext) {
    switch event.kind {
    case .committed(let commit): note(commit.index, atMost: event.termAfter, event, context)
    case .applied(let entry):
      guard entry.index > committed[context.slot]?.index ?? .zero else { return }
      committed[context.slot] = Committed(
        index: entry.index, latestTerm: entry.term.value ?? event.termAfter,
        witness: event.witness(.applied(entry)))
    default: break
    }
  }
}
