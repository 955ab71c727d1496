import TraceFormat

/// A behavior with its events, their check and its wrong step.
package struct Counterexample {
  package let group: GroupID
  package let behavior: CheckedBehavior
  let fault: Fault
  /// The number of the state to which the wrong step leads.
  package let wrongState: Int
  let trace: RecordedTrace
  let report: CheckReport

  /// The first behavior of a model that has a wrong step; nil for other inputs.
  package init?(_ trace: RecordedTrace, report: CheckReport, symbols: TraceSymbols) {
    guard let group = report.chosenBehavior, let fault = report.fault(ofBehavior: group),
      let behavior = trace.recording.behaviors[group]
    else { return nil }
    self.group = group
    self.behavior = behavior
    self.fault = fault
    self.trace = trace
    self.report = report
    wrongState = behavior.state(of: fault.finding)
  }

  var story: Story { Story(of: behavior, in: group, report) }

  /// Checks other states of the same specification; nil if they have no wrong step.
  func replacing(
    states: [BehaviorState], origin: CheckedBehavior.Origin, withdrawing claims: TraceClaims = [],
    _ symbols: TraceSymbols
  ) -> Counterexample? {
    var other = behavior
    other.states = states
    other.origin = origin
    other.droppedStates = 0
    if origin == .rerun {
      other.failure = nil
      other.ending = .finite
    }
    var events = trace.emptied(dialects: [dialect]).withdrawing(claims)
    // As in the reader, the trace omits the messages of a partly known network, and those from a server to itself.
    let hasCalls = behavior.checker == "FizzBee"
    let showsMessages = dialect.showsMessages || hasCalls
    events.lines = states.flatMap(\.events)
      .filter { $0.kind.message.map { showsMessages && $0.destination != .known($0.source) } ?? true }
      .map { RecordedTrace.Line($0) }
    events.recording.behaviors = [group: other]
    return Self(events, report: events.check(symbols: symbols), symbols: symbols)
  }

  var dialect: SourceDialect {
    trace.dialects.count == 1 ? trace.dialects[0] : SourceDialect(common: trace.dialects)
  }

  /// The violation that shows the wrong step soonest.
  package var target: ViolationTarget? { soonest(of: ViolationTarget.all(of: report)) }

  /// The first damage after the wrong step; logs that only differ count if nothing worse follows.
  var firstDamage: ViolationTarget? {
    let violations = report.violations.filter { $0.group == group }
    return soonest(of: violations.filter { Damage($0) != nil }.compactMap(ViolationTarget.init))
      ?? soonest(of: violations.filter(\.isSymptom).compactMap(ViolationTarget.init))
  }

  private func soonest(of targets: [ViolationTarget]) -> ViolationTarget? {
    targets.compactMap { target in
      end(of: target, from: wrongState).map { (target: target, end: $0) }
    }.min { $0.end < $1.end }?.target
  }

  /// The first state, from the given one on, that completes a violation.
  func end(of target: ViolationTarget, from first: Int) -> Int? {
    let ends = ends(of: target)
    return behavior.states.first { $0.number >= first && ends.contains($0.position) }?.number
  }

  /// The positions of the states that complete a violation.
  func ends(of target: ViolationTarget) -> Set<SourcePosition> {
    Set(target.positions(in: report).compactMap { $0.max() })
  }

  func size(_ symbols: TraceSymbols) -> TraceSize {
    TraceSize(of: trace, symbols, steps: behavior.states.count + behavior.droppedStates - 1)
  }
}
