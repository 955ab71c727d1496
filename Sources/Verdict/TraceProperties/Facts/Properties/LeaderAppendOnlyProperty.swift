import TraceCore

extension PropertyKind {
  public static let leaderAppendOnly = PropertyKind(
    invariant: "LeaderAppendOnly", checkedBy: LeaderAppendOnlyProperty.self,
    why: """
      Followers' logs are made to match the leader's log, never the reverse. A leader that deletes entries can delete one \
      that it has already committed.
      """,
    needs: ["a leader's log at two events in its term"])
}

/// A leader never overwrites or deletes entries in its log; it only appends.
///
/// Raft §5.3 and Figure 3.
///
/// Checked by term, not by role: a term has no other leader, so the winner's log only grows in that term, even after it steps
/// down. A truncation without a term is checked at the server's next line with one. With `rollsBackAtStepDown`, the check ends
/// when the leader steps down.
struct LeaderAppendOnlyProperty: FactProperty {
  private struct Leadership {
    var group: GroupID
    var term: Term
    var won: Witness
    var longest: (index: LogIndex, witness: Witness)?
    /// A truncation that waits for a later line to show whether it happened in this term.
    var truncation: (index: LogIndex, witness: Witness)?
  }

  private var leaderships = SlotArray<Leadership?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart || mayRollBack(event, context) {
      leaderships[context.slot] = nil
      return
    }
    if let term = event.observation.currentTerm.value {
      settle(term, event, context, &findings)
      if event.shownRole == .leader, leaderships[context.slot]?.term != term {
        leaderships[context.slot] = Leadership(
          group: event.group, term: term, won: event.witness(.leads(term)))
      }
    }
    noteLog(event, context, &findings)
  }

  private func mayRollBack(_ event: TraceEvent, _ context: EventContext) -> Bool {
    guard case .roleChanged(.follower) = event.kind else { return false }
    return context.dialect.divergences.contains(.rollsBackAtStepDown)
  }

  /// Checks a pending truncation once the server's term is shown again.
  private mutating func settle(
    _ term: Term, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    guard let leadership = leaderships[context.slot] else { return }
    if term > leadership.term {
      leaderships[context.slot] = nil
      return
    }
    guard let truncation = leadership.truncation, term == leadership.term else { return }
    leaderships[context.slot]?.truncation = nil
    findings.tested()
    violate(leadership, truncation.index, truncation.witness, &findings)
  }

  private mutating func noteLog(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard let leadership = leaderships[context.slot] else { return }
    let showsTerm = event.observation.currentTerm == .known(leadership.term)
    if case .logTruncated(let index) = event.kind {
      let witness = event.witness(.truncated(from: index))
      if showsTerm, event.observation.moment == .after {
        findings.tested()
        violate(leadership, index, witness, &findings)
      } else {
        leaderships[context.slot]?.truncation = (index, witness)
      }
      return
    }
    guard showsTerm, let last = event.observation.lastHeldIndex else { return }
    if let longest = leadership.longest {
      findings.tested()
      if last < longest.index {
        violate(leadership, last.next, event.logEndWitness, after: longest.witness, &findings)
      }
      if last <= longest.index { return }
    }
    leaderships[context.slot]?.longest = (last, event.logEndWitness)
  }

  private func violate(
    _ leadership: Leadership, _ index: LogIndex, _ witness: Witness, after earlier: Witness? = nil,
    _ findings: inout Findings
  ) {
    findings.violate(
      Violation(
        property: .leaderAppendOnly, group: leadership.group,
        clash: .leaderShortensLog(witness.server, leadership.term, from: index),
        witnesses: [leadership.won] + (earlier.map { [$0] } ?? []) + [witness],
        firstUnexplained: witness.position))
  }
}
