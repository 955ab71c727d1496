/// The first lines of a handler, which show a state that no step of Raft leads to.
protocol HalfStep {
  /// The habit that would explain the lines, although they were not joined.
  var unprovenHabit: PossibleHabit? { get }

  /// Takes in the server's next line.
  mutating func take(_ event: TraceEvent) -> HalfStepProgress

  /// The lines of the whole step, in the order of Figure 2 and without the values from its middle.
  func joined(_ held: [TraceEvent], last: TraceEvent) -> [TraceEvent]
}

extension HalfStep {
  var unprovenHabit: PossibleHabit? { nil }
}

enum HalfStepProgress {
  case continues
  case completes
  case isAnotherStep
}

extension TraceEvent {
  /// The event with its term and role, and no other state.
  var withOnlyTermAndRole: TraceEvent {
    var event = self
    event.observation = Observation()
    event.observation.currentTerm = observation.currentTerm
    event.observation.role = observation.role
    event.observedLog = nil
    return event
  }

  var withoutCommitIndex: TraceEvent {
    var event = self
    event.observation.commitIndex = .unknown
    return event
  }
}
