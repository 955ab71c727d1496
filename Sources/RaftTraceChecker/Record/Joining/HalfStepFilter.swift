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
    var outdated: [Int] = []
    let lent = original.span
    for i in lent.indices where hasOutdatedRole(lent[i], in: batch) { outdated.append(i) }
    var events = original
    for i in outdated { events[i].observation.role = .unknown }
    return events
  }

  /// Whether a leader shows a later term than it has led, in a line that precedes its step down.
  @inline(never)
  private mutating func hasOutdatedRole(_ event: TraceEvent, in batch: some EventSource) -> Bool {
    guard let role = event.shownRole, let term = event.termAfter else { return false }
    let slot = slots.slot(of: event, input: batch.source)
    let keepsOffice = role == .leader && ledTerms[slot].isKnownBelow(term)
    let mayBeSample = event.name == .observed && !isMasking[slot]
    isMasking[slot] = false
    if keepsOffice, !mayBeSample {
      let half = LateStepDown(event, batch.dialect, role: .leader, term: ledTerms[slot])
      isMasking[slot] = half?.actsAsLeader == false
    }
    if !isMasking[slot] { ledTerms[slot] = role == .leader ? term : nil }
    return isMasking[slot]
  }

  private mutating func withoutAssignments(_ events: [TraceEvent], in batch: some EventSource) -> [TraceEvent]
  {
    var released: [StepJoiner.Held] = []
    var dropped: Set<Int> = []
    let lent = events.span
    for i in lent.indices {
      let event = lent[i]
      let slot = slots.slot(of: event, input: batch.source)
      let isHeld = joiner.holds(
        event, slot: slot, dialect: batch.dialect, input: batch.source, released: &released)
      if isHeld, event.name == .observed { dropped.insert(i) }
    }
    return dropped.isEmpty ? events : events.indices.filter { !dropped.contains($0) }.map { events[$0] }
  }
}
