import TraceCore

extension PropertyKind {
  public static let commitCurrentTerm = PropertyKind(
    invariant: "CommitCurrentTerm", checkedBy: CommitCurrentTermProperty.self,
    repeating: .commitNeedsCurrentTerm,
    why: """
      An entry of an older term may be on a majority and still be overwritten by a later leader that never saw it \
      (Figure 8). It is committed only when a later entry from the leader's current term is committed.
      """,
    needs: ["the term of an entry that a leader commits"])
}

/// A leader advances its commit index only to an entry of its own term.
///
/// Raft §5.4.2, Figure 8 and Figure 2 (Leaders) · CCF: never commit entries of previous terms.
///
/// Followers may commit older entries, because the leader's own entry covers them. What the server committed before it led is not
/// an advance. For a commit event in a trace without missing lines, the baseline is the incarnation's highest commit index. Otherwise
/// it is the first one shown as leader, which may be repeated or late.
struct CommitCurrentTermProperty: FactProperty {
  static let readsCarriedState = true

  /// A commit that is wrong as it is written.
  private struct Suspect {
    var violation: Violation
    var entry: LogEntry
    var term: Term
    /// Whether only earlier lines show that the server leads.
    var assumesOffice: Bool
  }

  /// By group and term, the first such commit.
  private var suspects: [GroupID: [Term: Suspect]] = [:]
  /// The term of a suspect after which its server has only committed and applied; some traces have a line for each entry.
  private var openSeries = SlotArray<Term?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if openSeries[context.slot] != nil, event.committedEntry == nil { openSeries[context.slot] = nil }
    guard let commit = event.commitInShownTerm, let term = context.state.after.office?.term,
      event.shownRole ?? context.state.before.role == .leader,
      event.observation.currentTerm.value ?? context.state.ledTerm(after: event) == term
    else { return }
    var entry = LogEntry(index: commit, term: .unknown)
    let isCommit = event.kind.name == .committed && event.observation.moment == .after
    if isCommit { entry.term = event.committedEntry?.term ?? .unknown }
    let baseline = context.state.before.office?.term == term ? context.state.before.office?.commitIndex : nil
    let isStatedAdvance = event.observation.currentTerm.isKnown && baseline.map { commit > $0 } ?? false
    // Every commit has an event then, but a state may show one from before the leadership.
    let showsEach = isCommit && context.state.reading.isWhole
    guard showsEach ? commit > context.state.before.highestCommit?.value ?? .zero : isStatedAdvance,
      let violation = check(&entry, committedIn: term, event, context, &findings)
    else { return }
    if isStatedAdvance || context.dialect.isComplete { return findings.violate(violation) }
    guard suspects[event.group]?[term] == nil else { return }
    suspects[event.group, default: [:]][term] = Suspect(
      violation: violation, entry: entry, term: term, assumesOffice: event.termAfter == nil)
    openSeries[context.slot] = term
  }

  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    for suspect in (suspects[tree.group] ?? [:]).values.sorted(by: { $0.term < $1.term }) {
      if suspect.assumesOffice, tree.mayBeLearned(suspect.entry, since: suspect.term.next, basis: .office) {
        findings.retract(findings.facts, forWantOf: "when each leader steps down")
      } else {
        findings.violate(suspect.violation)
      }
    }
  }

  /// Completes the entry from the leader's log, and returns a violation if it is from an earlier term.
  private mutating func check(
    _ entry: inout LogEntry, committedIn term: Term, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) -> Violation? {
    let campaign = context.state.after.campaign.flatMap { $0.value.term == term ? $0 : nil }
    let lastOlder = campaign?.value.end.index.value
    let held =
      entry.term.isKnown || lastOlder != nil ? nil : context.state.entry(at: entry.index, after: event)
    if let known = held?.entry.term.value, known > .zero { entry.term = .known(known) }
    guard entry.term.isKnown || lastOlder != nil else { return nil }
    findings.tested()
    guard entry.term.value.map({ $0 < term }) ?? (entry.index <= lastOlder ?? .zero) else {
      if openSeries[context.slot].take() == term { suspects[event.group]?[term] = nil }
      return nil
    }
    let proof = [
      held?.witness, campaign.map { $0.witness(.candidateLog(candidate: event.server, term, $0.value.end)) },
      context.state.after.office?.witness, event.witness(.committed(entry.index, entryTerm: entry.term)),
    ]
    return Violation(
      property: .commitCurrentTerm, group: event.group,
      clash: .commitsOldTerm(leader: event.server, term, entry.index, entryTerm: entry.term),
      witnesses: proof.compactMap(\.self), firstUnexplained: event.position)
  }
}
