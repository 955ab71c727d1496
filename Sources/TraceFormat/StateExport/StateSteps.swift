/// Groups events into steps: a message's arrival and the server's reaction to it are one step.
///
/// A state between the two would no longer show which message the server reacts to.
struct StateSteps {
  /// The arrival that waits for the server's reaction.
  private var arrival: TraceEvent?

  /// An event, and the arrival that is one step with it.
  typealias Step = (arrival: TraceEvent?, event: TraceEvent)

  /// Adds the next event and returns the steps that it completes.
  mutating func next(_ event: TraceEvent) -> [Step] {
    var steps: [Step] = []
    if let arrival, arrival.server != event.server || event.isArrival {
      steps.append((nil, arrival))
      self.arrival = nil
    }
    if event.isArrival {
      arrival = event
    } else {
      steps.append((arrival, event))
      arrival = nil
    }
    return steps
  }

  /// The step that is left at the end.
  mutating func finish() -> [Step] {
    defer { arrival = nil }
    return arrival.map { [(nil, $0)] } ?? []
  }
}

extension TraceEvent {
  fileprivate var isArrival: Bool {
    if case .messageReceived = kind { true } else { false }
  }
}
