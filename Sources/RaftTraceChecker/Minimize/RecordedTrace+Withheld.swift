import TraceFormat

extension RecordedTrace {
  /// The trace with the withheld values and assumed restarts on which a report's wrong steps rest as facts; nil if they rest on none.
  ///
  /// An excerpt lacks the lines that decided the program's habits, and a native trace has no withheld values.
  package func confirming(_ report: CheckReport) -> RecordedTrace? {
    let steps = report.blamedSteps
    let cited = Set(steps.flatMap { ([$0.step] + $0.evidence).map(\.position) })
    let withoutRestart = Set(report.faultySteps.filter(\.deniesRestart).map(\.step.position))
    let withRestart = Set(report.faultySteps.filter(\.seemsRestarted).map(\.step.position))
    var confirmed = self
    var hasChanged = false
    for place in lines.indices where cited.contains(lines[place].event.position) {
      var event = lines[place].event
      if let withheld = event.withheld {
        event.observation.votedFor = event.observation.votedFor.or(withheld.votedFor)
        event.observation.commitIndex = event.observation.commitIndex.or(withheld.commitIndex)
        event.withheld = nil
      }
      let isAssumedStart = event.kind == .start && event.observation.isEmpty
      if isAssumedStart, withoutRestart.union(withRestart).contains(event.position) { event.kind = .observed }
      // The state itself becomes the start, so that the wrong step has one line in every format.
      if !isAssumedStart, withRestart.contains(event.position) { event.kind = .start }
      if event != lines[place].event { hasChanged = true }
      confirmed.lines[place].event = event
    }
    return hasChanged ? confirmed : nil
  }
}

extension FaultyStep {
  fileprivate var deniesRestart: Bool {
    fault.rule == .termDoesNotFall || answers.contains { $0.habit == .restartsWithoutMark }
  }
}
