import TraceCore

extension PropertyKind {
  public static let stateMachineSafety = PropertyKind(
    invariant: "StateMachineSafety", checkedBy: StateMachineSafetyProperty.self,
    why: """
      Raft guarantees to clients that all state machines apply the same commands in the same order. Two different entries \
      at one index mean that an acknowledged write was lost or that replicas have diverged.
      """,
    needs: ["term or payload of a committed entry"], quotesPayloads: true)
}

/// If a server has applied an entry at an index, no server ever applies a different one there.
///
/// Raft §5.4.3 and Figure 3.
///
/// Commits and snapshots count as well as applies. A leader's commit of an entry that it appended itself shows the entry's term
/// even where the trace does not print it. Old indices are forgotten, so memory does not grow with the log. Terms never decrease
/// along a log, so no committed entry may precede one of a lower term.
struct StateMachineSafetyProperty: FactProperty {
  /// What was first shown of the entry at an index: its term and its payload, each with the line that showed it.
  private struct Committed {
    var term: Shown?
    var payload: Shown?
    /// True once a different entry was shown there: each index is reported once.
    var isContested = false

    /// The line that shows another term or another payload than the entry has.
    func rival(of entry: LogEntry) -> Shown? {
      if let term, !term.entry.term.agrees(with: entry.term) { return term }
      if let payload, !payload.entry.payload.agrees(with: entry.payload) { return payload }
      return nil
    }
  }

  /// A line that shows an entry to be committed; kept small.
  private struct Shown {
    var entry: LogEntry
    var position: SourcePosition
    var server: ServerID
    var isApplied: Bool

    init(_ entry: LogEntry, _ event: TraceEvent) {
      self.entry = entry
      position = event.position
      server = event.server
      isApplied = event.showsAppliedEntry
    }

    var witness: Witness {
      Witness(
        position: position, server: server,
        statement: isApplied ? .applied(entry) : .committed(entry.index, entryTerm: entry.term))
    }
  }

  private struct Extent {
    var first: Shown
    var last: Shown

    mutating func add(_ shown: Shown) {
      if shown.entry.index < first.entry.index { first = shown }
      if shown.entry.index > last.entry.index { last = shown }
    }
  }

  private var committed = BoundedTable<GroupIndex, Committed>(capacity: 1 << 17)
  /// By group and term, the first and the last entry that is shown to be committed.
  private var extents: [Int: [Term: Extent]] = [:]
  /// The first entry that each server appended as leader of a term; later entries are of that term too.
  private var ownEntries = SlotArray<(term: Term, first: LogIndex)?>(nil)
  /// The term that the current incarnation has led; no other server sends it entries of that term.
  private var led = SlotArray<Term?>(nil)
  /// The last entry that a server's state showed to be committed.
  private var shownLast = SlotArray<LogEntry?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart {
      ownEntries[context.slot] = nil
      led[context.slot] = nil
    }
    if event.shownRole == .leader, let term = event.termAfter { led[context.slot] = term }
    if let entry = event.observation.committedLast, entry != shownLast[context.slot] {
      shownLast[context.slot] = entry
      note(entry, event, context, &findings)
    }
    if case .entriesAppended(let batch) = event.kind { return noteOwnEntries(batch, event, context) }
    guard var entry = event.committedEntry else { return }
    if case .committed = event.kind {
      entry.term = entry.term.or(Observed(ownTerm(of: entry.index, event, context)))
    }
    note(entry, event, context, &findings)
  }

  /// Finds a committed entry at or after one of a higher term, in groups without another violation.
  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {
    let reported = Set(findings.violations.map(\.group))
    for (number, terms) in extents.sorted(by: { $0.key < $1.key }) {
      let group = GroupID(UInt32(number))
      let ordered = terms.sorted { $0.key < $1.key }.map(\.value)
      for (older, later) in zip(ordered.map(\.last), ordered.dropFirst().map(\.first))
      where later.entry.index <= older.entry.index && !reported.contains(group) {
        findings.violate(
          Violation(
            property: .stateMachineSafety, group: group,
            clash: .differentEntriesCommitted(later.entry.index, older.entry, later.entry),
            witnesses: [older.witness, later.witness]))
      }
    }
  }

  /// Remembers from which index on a leader's log holds entries of its own term.
  private mutating func noteOwnEntries(_ batch: EntryBatch, _ event: TraceEvent, _ context: EventContext) {
    // A complete trace need not repeat role and term on the line of the append.
    let incarnationState = context.dialect.isComplete ? context.incarnationState : ServerIncarnation()
    guard let term = event.observation.currentTerm.value ?? incarnationState.term,
      event.shownRole ?? incarnationState.role == .leader || led[context.slot] == term,
      let first = batch.entries.first(where: { $0.term == .known(term) })
    else { return }
    if ownEntries[context.slot]?.term != term { ownEntries[context.slot] = (term, first.index) }
  }

  private func ownTerm(of index: LogIndex, _ event: TraceEvent, _ context: EventContext) -> Term? {
    guard let own = ownEntries[context.slot], event.termAfter == own.term, index >= own.first,
      event.shownRole == .leader || led[context.slot] == own.term
    else { return nil }
    return own.term
  }

  private mutating func note(
    _ entry: LogEntry, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    guard entry.term.isKnown || entry.payload.isKnown, entry.index > .zero else { return }
    findings.tested()
    let now = Shown(entry, event)
    if let term = entry.term.value, term > .zero {
      extents[context.group, default: [:]][term, default: Extent(first: now, last: now)].add(now)
    }
    let key = GroupIndex(group: context.group, index: entry.index)
    let rival: Shown? = committed.update(key, initial: Committed()) { known in
      let rival = known.rival(of: entry)
      if known.term == nil, entry.term.isKnown { known.term = now }
      if known.payload == nil, entry.payload.isKnown { known.payload = now }
      guard rival != nil, !known.isContested else { return nil }
      known.isContested = true
      return rival
    }
    guard let rival else { return }
    findings.violate(
      Violation(
        property: .stateMachineSafety, group: event.group,
        clash: .differentEntriesCommitted(entry.index, rival.entry, entry),
        witnesses: [rival.witness, now.witness]))
  }
}
