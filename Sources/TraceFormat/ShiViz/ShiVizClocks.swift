/// Computes vector clocks: each event ticks its server's component, and a receipt merges the sender's clock.
///
/// Mattern 1989, Fidge 1988. A clock from the source is used unchanged if its own server's component is not zero.
struct ShiVizClocks {
  private var clocks: [ServerID: VectorClock] = [:]
  private var pairing = MessageLedger<VectorClock>(capacity: 1 << 16)

  /// Whether an event's clock can be computed; that of a receipt needs the send first.
  func canAdvance(past event: TraceEvent) -> Bool {
    guard case .messageReceived(let message) = event.kind, event.givenClock == nil else { return true }
    return pairing.isWaiting(message, in: event.group)
  }

  /// The clock of the next event of its server.
  mutating func advance(past event: TraceEvent) -> VectorClock {
    let clock = event.givenClock ?? next(event)
    clocks[event.server] = clock
    switch event.kind {
    case .messageSent(let message): pairing.send(message, in: event.group, clock)
    case .messageDuplicated(let message): pairing.duplicate(message, in: event.group)
    default: break
    }
    return clock
  }

  private mutating func next(_ event: TraceEvent) -> VectorClock {
    var components = clocks[event.server]?.components ?? []
    func raise(_ server: ServerID, to count: UInt64) {
      guard let i = components.firstIndex(where: { $0.server == server }) else {
        return components.append(VectorClock.Component(server: server, count: count))
      }
      components[i].count = max(components[i].count, count)
    }
    if case .messageReceived(let message) = event.kind, let sent = pairing.receive(message, in: event.group) {
      for component in sent.components { raise(component.server, to: component.count) }
    }
    let own = components.first { $0.server == event.server }?.count ?? 0
    raise(event.server, to: own == .max ? own : own + 1)
    return VectorClock(components)
  }
}

extension TraceEvent {
  /// The source's clock, if its component for the event's server is not zero.
  fileprivate var givenClock: VectorClock? {
    guard let clock = clock.value, clock[server] > 0 else { return nil }
    return clock
  }
}
