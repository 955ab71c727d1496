/// The large parts of a `TraceEvent`, which all copies of the event share.
///
/// A check passes each event on dozens of times. The properties are constants, so that the compiler can read them in place.
@usableFromInline
final class EventContent: Hashable, Sendable {
  /// What most events lack.
  final class Extras: Hashable, Sendable {
    let clock: Observed<VectorClock>
    let volatileState: VolatileState?
    let observedLog: ObservedLog?

    /// Nil if all are absent, so that equal events have equal extras; a failable initializer would allocate first.
    static func make(clock: Observed<VectorClock>, _ state: VolatileState?, _ log: ObservedLog?) -> Extras? {
      let isEmpty = !clock.isKnown && state == nil && log == nil
      return isEmpty ? nil : Extras(clock: clock, state, log)
    }

    private init(clock: Observed<VectorClock>, _ volatileState: VolatileState?, _ observedLog: ObservedLog?) {
      self.clock = clock
      self.volatileState = volatileState
      self.observedLog = observedLog
    }

    static func == (a: Extras, b: Extras) -> Bool {
      a.clock == b.clock && a.volatileState == b.volatileState && a.observedLog == b.observedLog
    }

    func hash(into hasher: inout Hasher) {
      hasher.combine(clock)
      hasher.combine(volatileState)
      hasher.combine(observedLog)
    }
  }

  @usableFromInline let kind: EventKind
  @usableFromInline let observation: Observation
  let extras: Extras?

  init(_ kind: EventKind, _ observation: Observation, _ extras: Extras?) {
    self.kind = kind
    self.observation = observation
    self.extras = extras
  }

  @usableFromInline
  static func == (a: EventContent, b: EventContent) -> Bool {
    a === b || a.kind == b.kind && a.observation == b.observation && a.extras == b.extras
  }

  @usableFromInline
  func hash(into hasher: inout Hasher) {
    hasher.combine(kind)
    hasher.combine(observation)
    hasher.combine(extras)
  }
}
