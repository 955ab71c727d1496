import SafetyRules

extension PropertyKind {
  public static let leaderAppendOnly = PropertyKind(
    invariant: "LeaderAppendOnly", checkedBy: LeaderAppendOnlyProperty.self, repeating: [.leaderKeepsLog],
    why: """
      Followers' logs are made to match the leader's log, never the reverse. A leader that deletes entries can delete one \
      that it has already committed.
      """,
    needs: ["a leader's log at two events in its term"])
}

/// A leader never overwrites or deletes entries in its log; it only appends.
///
/// Raft §5.3 and Figure 3. This finds the removals, and `LeadersEntries` judges them.
///
/// Checked by term, not by role: a term has no other leader, so the winner's log only grows in that term, even after it steps
/// down. A truncation without a term may follow a step down that has no line, so it waits for evidence that the term goes on. With
/// `rollsBackAtStepDown`, the check ends when the leader steps down.
struct LeaderAppendOnlyProperty: FactProperty {
  /// A removal that may have happened in a later term.
  private struct Suspect {
    var term: Term
    var violation: Finding
    /// Whether the server was leader, provided that no line is missing.
    var isInOffice: Bool
    /// What that takes for granted.
    var premises: Needs
  }

  private var suspects = SlotArray<Suspect?>(nil)
  /// By group, the suspect of the latest term that no later line of its server has decided.
  private var undecided: [GroupID: Suspect] = [:]

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if suspects[context.slot] != nil { settle(event, context, &findings) }
    guard let term = context.state.after.office?.term else { return }
    switch event.kind {
    case .logTruncated(let index):
      guard LeadersEntries.removalByLeader == .contradicted else { return findings.tested() }
      let violation = violation(from: index, [event.witness(.truncated(from: index))], term, event, context)
      guard event.termAfter != term else { return report(violation, &findings) }
      let isInOffice = wasLeader(before: event, context) && context.state.log.change.removesEntries
      return hold(violation, in: term, isInOffice: isInOffice, context)
    case .entriesAppended(let batch):
      findings.assuming(context.state.premises) { checkAppend(batch, term, event, context, &$0) }
    default: break
    }
    if event.observation.currentTerm == .known(term) { checkState(term, event, context, &findings) }
  }

  /// Only the leader of a later term can make a deposed leader remove entries.
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    guard let suspect = undecided[tree.group], tree.habits.premises.isSuperset(of: suspect.premises) else {
      return
    }
    let isLastLeader =
      tree.habits.hasSeveralServers && tree.branches.last(where: \.isLed)?.term == suspect.term
    guard isLastLeader || tree.habits.recordsStepDowns else {
      if !tree.habits.hasSilentStepDown {
        findings.openViolation = suspect.violation.assuming(suspect.premises)
      }
      return findings.retract(findings.facts, forWantOf: "when each leader steps down")
    }
    report(suspect.violation, &findings)
  }

  /// Whether the server still led, provided that no line is missing.
  private func wasLeader(before event: TraceEvent, _ context: EventContext) -> Bool {
    let mayRollBack = context.dialect.divergences.contains(.rollsBackAtElection)
    let mayStepDown = event.observation.moment == .before || event.shownRole.isKnownToDiffer(from: .leader)
    return context.state.isWhole && context.state.before.office?.isHeld == true && !mayRollBack
      && !mayStepDown
  }

  private mutating func hold(_ violation: Finding, in term: Term, isInOffice: Bool, _ context: EventContext) {
    let suspect = Suspect(
      term: term, violation: violation, isInOffice: isInOffice, premises: context.state.premises)
    let group = violation.group
    suspects[context.slot] = suspect
    if suspect.isInOffice, suspect.term > undecided[group]?.term ?? .zero { undecided[group] = suspect }
  }

  private mutating func settle(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard let suspect = suspects[context.slot] else { return }
    guard !event.isStart else { return suspects[context.slot] = nil }
    let appended: Term? =
      if case .entriesAppended(let batch) = event.kind { batch.entries.last?.term.value } else { nil }
    let hasLeft = context.state.after.office?.term != suspect.term || appended ?? .zero > suspect.term
    let statesTerm = event.observation.currentTerm == .known(suspect.term)
    let goesOn = statesTerm || suspect.isInOffice && appended == suspect.term
    // The line of a new role may come last in the step that removed the entries.
    guard hasLeft || goesOn || event.name == .roleChanged else { return }
    if undecided[event.group]?.term == suspect.term { undecided[event.group] = nil }
    suspects[context.slot]?.isInOffice = false
    let premises = statesTerm ? [] : suspect.premises
    // A later line that states the term may still prove the removal without them.
    let mayNeedLess = !premises.isEmpty && !suspect.violation.usesCarriedValue
    if hasLeft || goesOn && !mayNeedLess { suspects[context.slot] = nil }
    if goesOn, !hasLeft { findings.assuming(premises) { report(suspect.violation, &$0) } }
  }

  private mutating func checkAppend(
    _ batch: EntryBatch, _ term: Term, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    guard wasLeader(before: event, context), (batch.entries.last?.term.value).mayBeAtMost(term) else {
      return
    }
    if context.state.log.change.mayReplaceForgotten { findings.cannotCompare(at: event) }
    guard let old = context.state.log.change.replaced,
      let new = batch.entries.first(where: { $0.index == old.entry.index })
    else {
      if context.state.log.change.predecessor != nil, !event.observation.lastLogIndex.isKnown {
        findings.tested()
      }
      return
    }
    guard LeadersEntries.removalByLeader == .contradicted else { return findings.tested() }
    let violation = violation(
      from: new.index, [old.witness, event.witness(.appended(new))], term, event, context)
    guard new.term != .known(term), event.termAfter != term else { return report(violation, &findings) }
    hold(violation.assuming(context.state.premises), in: term, isInOffice: true, context)
  }

  private func checkState(
    _ term: Term, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    guard !event.isStart, context.state.before.office?.term == term,
      let longest = context.state.before.office?.longest,
      let last = event.observation.lastHeldIndex
    else { return }
    findings.tested()
    let (index, end) = longest.value
    let listed = event.observedLog == nil ? nil : event.statedEntry(at: index)
    let isReplaced = listed.map { !$0.entry.term.agrees(with: end.term) } ?? false
    let support =
      isReplaced ? LeadersEntries.removalByLeader : LeadersEntries.judge(leadersEnd: last, after: index)
    guard support == .contradicted else { return }
    let proof = [longest.witness(.logEnd(end)), listed?.witness ?? event.logEndWitness]
    findings.violate(violation(from: min(last.next, index), proof, term, event, context))
  }

  private func report(_ violation: Finding, _ findings: inout Findings) {
    findings.tested()
    findings.violate(violation)
  }

  private func violation(
    from index: LogIndex, _ proof: [Witness?], _ term: Term, _ event: TraceEvent, _ context: EventContext
  ) -> Finding {
    Finding(
      property: .leaderAppendOnly, group: event.group, values: .removesAsLeader(index),
      witnesses: ([context.state.after.office?.witness] + proof).compactMap(\.self),
      firstUnexplained: event.position
    ).taken(by: event.server, in: term)
  }
}
