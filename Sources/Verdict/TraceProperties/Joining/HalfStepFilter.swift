package import TraceCore

/// Keeps the states in the middle of a step out of the statistics, where one could look like a second leader of a term.
package struct HalfStepFilter {
  private var joiner = AssignmentJoiner()
  private var slots: ServerSlots
  private var isMasking = SlotArray(false)
  private var ledTerms = SlotArray<Term?>(nil)

  package init(symbols: TraceSymbols) { slots = ServerSlots(symbols: symbols) }

  package mutating func filter(_ events: [TraceEvent], in batch: some EventSource) -> [TraceEvent] {
    let events = batch.dialect.mayShowHalfSteps ? withoutOutdatedRoles(events, in: batch) : events
    return batch.dialect.isComplete ? withoutAssignments(events, in: batch) : events
  }

  private mutating func withoutOutdatedRoles(_ original: [TraceEvent], in batch: some EventSource)
    -> [TraceEvent]
  {
    var events = original
    let lent = original.span
    for i in lent.indices {
      guard let role = lent[i].shownRole, let term = lent[i].termAfter else { continue }
      let slot = slots.slot(of: lent[i], input: batch.source)
      let keepsOffice = role == .leader && term > ledTerms[slot] ?? term
      let mayBeSample = lent[i].kind.name == .observed && !isMasking[slot]
      let half =
        keepsOffice && !mayBeSample
        ? LateStepDown(lent[i], batch.dialect, role: .leader, term: ledTerms[slot]) : nil
      isMasking[slot] = half?.actsAsLeader == false
      if isMasking[slot] {
        events[i].observation.role = .unknown
      } else {
        ledTerms[slot] = role == .leader ? term : nil
      }
    }
    return events
  }

  private mutating func withoutAssignments(_ events: [TraceEvent], in batch: some EventSource) -> [TraceEvent]
  {
    var released: [StepJoiner.Held] = []
    var dropped: Set<Int> = []
    let lent = events.span
    for i in lent.indices {
      let slot = slots.slot(of: lent[i], input: batch.source)
      let isHeld = joiner.holds(
        lent[i], slot: slot, dialect: batch.dialect, input: batch.source, released: &released)
      if isHeld, lent[i].kind.name == .observed { dropped.insert(i) }
    }
    return dropped.isEmpty ? events : events.indices.filter { !dropped.contains($0) }.map { events[$0] }
  }
}
