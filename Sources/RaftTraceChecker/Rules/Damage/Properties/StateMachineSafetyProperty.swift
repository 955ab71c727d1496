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
/// Commits and snapshots count as well as applies. In the tree, all committed entries lie on one path, which decides their terms at
/// any distance. A table of indices has their payloads, and the two lines that make the shortest proof.
struct StateMachineSafetyProperty: FactProperty {
  /// What was first shown of the entry at an index: its term and its payload, each with the line that showed it.
  private struct Committed: Archivable {
    struct Form: Hashable {
      let term: Observed<Term>
      /// How many entries after this one the line commits; nil if it applies the entry.
      let lead: UInt64?
      let isTermCarried: Bool
      let isPayloadCarried: Bool
    }

    var term: Shown?
    var payload: Shown?
    /// Whether a different entry was shown there, and whether without a carried value; each is reported once.
    var isContested = false
    var isContestedAsStated = false

    init() {}

    init(_ archived: Cited<(digest: PayloadHash, form: Form)>, at index: LogIndex) {
      let (digest, form) = archived.value
      let entry = LogEntry(index: index, term: form.term, payload: .known(digest))
      let line = Cited(form.lead.map { index.adding($0) }, at: archived.position, of: archived.server)
      payload = Shown(
        entry: entry, line: line, isTermCarried: form.isTermCarried, isPayloadCarried: form.isPayloadCarried)
    }

    /// The tree has the term, so only the payload is kept.
    var archived: Cited<(digest: PayloadHash, form: Form)>? {
      guard let payload, let digest = payload.entry.payload.value else { return nil }
      let lead = payload.line.value.map { $0.rawValue - payload.entry.index.rawValue }
      let form = Form(
        term: payload.entry.term, lead: lead, isTermCarried: payload.isTermCarried,
        isPayloadCarried: payload.isPayloadCarried)
      return Cited((digest, form), at: payload.line.position, of: payload.line.server)
    }

    /// Keeps the first term and the first payload, but a stated one in the place of a carried one.
    ///
    /// - Returns: the line that contradicts the new one, unless that is reported already.
    mutating func add(_ now: Shown) -> Rival? {
      let rival = rival(of: now)
      let hasBetterTerm = term.map { $0.isTermCarried && !now.isTermCarried } ?? true
      let hasBetterPayload = payload.map { $0.isPayloadCarried && !now.isPayloadCarried } ?? true
      if hasBetterTerm, now.entry.term.isKnown { term = now }
      if hasBetterPayload, now.entry.payload.isKnown { payload = now }
      guard let rival, !(rival.isCarried ? isContested : isContestedAsStated) else { return nil }
      isContested = true
      isContestedAsStated = !rival.isCarried
      return rival
    }

    /// The line that shows another term or another payload than a new one does.
    private func rival(of now: Shown) -> Rival? {
      var found: Rival?
      if let term, !term.entry.term.agrees(with: now.entry.term) {
        found = (term, term.isTermCarried || now.isTermCarried)
      }
      guard let payload, !payload.entry.payload.agrees(with: now.entry.payload) else { return found }
      let isCarried = payload.isPayloadCarried || now.isPayloadCarried
      let isBetter = found.map { $0.isCarried && !isCarried } ?? true
      return isBetter ? (payload, isCarried) : found
    }
  }

  private typealias Rival = (line: Shown, isCarried: Bool)

  /// A line that shows an entry to be committed.
  private struct Shown {
    var entry: LogEntry
    /// The index that the line commits; nil if it applies the entry.
    var line: Cited<LogIndex?>
    /// The line that shows the entry, if this one does not.
    var origin: Cited<HeldEntry.Source>?
    var statesTerm = false
    var isTermCarried = false
    var isPayloadCarried = false

    /// Whether its line states neither the term nor the payload.
    var isCarried: Bool {
      (isTermCarried || !entry.term.isKnown) && (isPayloadCarried || !entry.payload.isKnown)
    }

    /// The line without its carried values.
    var stated: Shown {
      var shown = self
      if isTermCarried { shown.entry.term = .unknown }
      if isPayloadCarried { shown.entry.payload = .unknown }
      return shown
    }

    func proof(against other: LogEntry) -> [Witness] {
      guard let index = line.value else {
        return [origin(against: other), line.witness(.applied(entry))].compactMap(\.self)
      }
      let commit = line.witness(.committed(index, entryTerm: index == entry.index ? entry.term : .unknown))
      return [origin(against: other), commit].compactMap(\.self)
    }

    private func origin(against other: LogEntry) -> Witness? {
      let isStated = statesTerm && !entry.term.agrees(with: other.term)
      return isStated ? nil : HeldEntry(entry, line: origin).witness
    }
  }

  /// The most entries of one commit whose payloads are compared; Log Matching covers the others, if they have terms.
  private static let batchMaximum: UInt64 = 32

  private var committed = DigestTable<Committed>(capacity: 1 << 17)
  /// The last entry that a server's state showed to be committed, which most lines only repeat.
  private var latest = SlotArray<LogEntry?>(nil)
  /// The index up to which a server's payloads have been compared; a restart commits them again.
  private var compared = SlotArray(LogIndex.zero)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if let index = event.observation.commitIndex.value, let held = event.statedEntry(at: index),
      held.entry != latest[context.slot]
    {
      latest[context.slot] = held.entry
      let origin = held.entry.payload.isKnown ? held.line : nil
      note(
        Shown(entry: held.entry, line: Cited(index, by: event), origin: origin, statesTerm: true), event,
        context, &findings)
    }
    if let entry = event.committedEntry { note(shown(entry, event, context), event, context, &findings) }
    if context.state.knowsLog { noteForgottenPayloads(event, context, &findings) }
    guard let index = event.shownCommit, index != context.state.before.commitIndex?.value else { return }
    notePayloads(through: index, event, context, &findings)
  }

  /// Cites a line that commits or applies an entry whose payload the log has forgotten before it was compared.
  private mutating func noteForgottenPayloads(
    _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    let slot = context.slot
    if case .entriesAppended(let batch) = event.kind, let first = batch.entries.first {
      compared[slot] = min(compared[slot], first.index.previous)
    }
    guard let index = event.shownCommit ?? event.committedEntry?.index, index > compared[slot] else { return }
    let known = max(compared[slot], context.state.before.commitIndex?.value ?? .zero)
    compared[slot] = index
    let isStated = event.observedLog != nil || event.committedEntry?.payload.isKnown == true
    let forgotten = min(index, context.state.log.shown.lastForgottenPayload)
    if forgotten > known, !isStated { findings.cannotCompare(at: event) }
  }

  private func shown(_ entry: LogEntry, _ event: TraceEvent, _ context: EventContext) -> Shown {
    let line = Cited(event.showsAppliedEntry ? nil : entry.index, by: event)
    var shown = Shown(entry: entry, line: line, statesTerm: entry.term.isKnown)
    guard !entry.payload.isKnown, let held = context.state.entry(at: entry.index, after: event),
      held.entry.term.agrees(with: entry.term), held.entry.payload.isKnown || !entry.term.isKnown
    else { return shown }
    shown.entry = LogEntry(
      index: entry.index, term: entry.term.or(held.entry.term), payload: held.entry.payload)
    shown.origin = held.line
    shown.isTermCarried = held.isTermCarried && !entry.term.isKnown
    shown.isPayloadCarried = held.isPayloadCarried
    return shown
  }

  /// A commit covers the entries before its index too.
  private mutating func notePayloads(
    through last: LogIndex, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    guard context.state.knowsLog || event.observedLog != nil else { return }
    let known = context.state.before.commitIndex?.value ?? .zero
    var index = event.committedEntry?.index == last ? last.previous : last
    while index > known, !findings.hasViolation(in: event.group) {
      let held = context.state.entry(at: index, after: event)
      let hasOnlyPayload = held?.entry.payload.isKnown == true && held?.entry.term.isKnown == false
      guard last.rawValue - index.rawValue < Self.batchMaximum || hasOnlyPayload else {
        guard let earlier = context.state.log.shown.termlessEntry(before: index) else { return }
        index = earlier.index
        continue
      }
      if let held, held.entry.payload.isKnown {
        let shown = Shown(
          entry: held.entry, line: Cited(last, by: event), origin: held.line,
          isTermCarried: held.isTermCarried,
          isPayloadCarried: held.isPayloadCarried)
        findings.assuming(Needs(isCarried: shown.isCarried)) { findings in
          if !findings.hasViolation(in: event.group) { note(shown, event, context, &findings) }
        }
      }
      index = index.previous
    }
  }

  /// Finds the first committed entry that is not in the log of the next one.
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    guard !findings.hasViolation(in: tree.group) else { return }
    var byEntry: [LogPosition: TreePaths.Committed] = [:]
    for committed in tree.commits {
      guard let entry = committed.entry.position.value else { continue }
      let isMoreDirect = committed.commit.ownTerm != nil && byEntry[entry]?.commit.ownTerm == nil
      if byEntry[entry] == nil || isMoreDirect { byEntry[entry] = committed }
    }
    let ordered = byEntry.sorted { $0.key < $1.key }
    for ((older, first), (later, second)) in zip(ordered, ordered.dropFirst()) where older.term != later.term
    {
      let rival = tree.entry(at: older.index, inLogEnding: later)
      guard rival.index <= older.index || rival.term <= older.term else { continue }
      if first.commit.ownTerm == nil || second.commit.ownTerm == nil { findings.tested() }
      guard rival.term != older.term else { continue }
      let other = LogEntry(index: rival.index, term: .known(rival.term))
      let values: Values =
        rival.index > older.index
        ? .differentEntriesCommitted(older.index, other, first.entry)
        : .differentEntriesCommitted(rival.index, first.entry, other)
      let proof =
        tree.proof(of: first) + tree.proof(ofEntryAt: older.index, inLogEnding: later)
        + tree.proof(of: second)
      return findings.violate(
        Finding(property: .stateMachineSafety, group: tree.group, values: values, witnesses: proof.uniqued))
    }
  }

  private mutating func note(
    _ now: Shown, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    let entry = now.entry
    guard entry.term.isKnown || entry.payload.isKnown, entry.index > .zero else { return }
    findings.assuming(Needs(isCarried: now.isCarried)) { $0.tested() }
    let key = GroupIndex(group: context.group, index: entry.index)
    if entry.payload.isKnown, committed.mayHaveForgotten(key) { findings.cannotCompare(at: event) }
    guard let (rival, isCarried) = committed.update(key, initial: Committed(), { $0.add(now) }) else {
      return
    }
    let first = isCarried ? rival : rival.stated
    let second = isCarried ? now : now.stated
    let violation = Finding(
      property: .stateMachineSafety, group: event.group,
      values: .differentEntriesCommitted(entry.index, first.entry, second.entry),
      witnesses: first.proof(against: second.entry) + second.proof(against: first.entry))
    findings.violate(violation.assuming(Needs(isCarried: isCarried)))
  }
}
