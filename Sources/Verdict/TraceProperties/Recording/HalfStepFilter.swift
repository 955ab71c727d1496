package import TraceCore

/// Keeps the states in the middle of a step out of the statistics, where one could look like a second leader of a term.
package struct HalfStepFilter {
  private var joiner = StepJoiner()
  private var slots: ServerSlots

  package init(symbols: TraceSymbols) { slots = ServerSlots(symbols: symbols) }

  package mutating func filter(_ events: [TraceEvent], in batch: some EventSource) -> [TraceEvent] {
    guard batch.dialect.isComplete else { return events }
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
