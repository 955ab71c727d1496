package import TraceFormat

extension RecordedTrace {
  /// The story that `check` tells, or that of another violation.
  package func story(of target: ViolationTarget? = nil, in report: CheckReport, _ symbols: TraceSymbols)
    -> ViolationStory?
  {
    let subject =
      target?.refutations(in: report).first.map(ViolationStory.Subject.refutation)
      ?? target?.violations(in: report).first.map(ViolationStory.Subject.violation)
    // A rejected step is its own cause, so that no history is needed to find one.
    let isRejectedStep = subject.map { $0.refutation != nil } ?? (report.leadingRefutation != nil)
    return ViolationStory(report, isRejectedStep ? nil : statistics(symbols), about: subject)
  }

  /// For each line, the state of its server after it, as a picture shows it.
  package func states(_ report: CheckReport, _ symbols: TraceSymbols) -> [KnownState] {
    var tracker = StateTracker(report, statistics: nil, symbols: symbols)
    var latest: [HistoryKey: ShownState] = [:]
    return lines.map { line in
      let key = HistoryKey(line.event, input: line.input)
      let known = tracker.state(
        after: line.event, from: latest[key] ?? ShownState(), dialect: dialects[line.input])
      latest[key] = known.state
      return known
    }
  }

  /// Nil unless the trace is that of an implementation, and one step is to blame.
  func failingCase(of target: ViolationTarget, in report: CheckReport, _ symbols: TraceSymbols)
    -> FailingCase?
  {
    let isOfImplementation = symbols.run.kind != .model && !dialects.contains(where: \.mixesClusters)
    guard isOfImplementation, !report.isConditional,
      let story = story(of: target.isLeading(in: report) ? nil : target, in: report, symbols),
      story.subject.violation?.kind.isAboutClients != true
    else { return nil }
    return FailingCase(of: story, events: lines.map(\.event), states: states(report, symbols))
  }

  private func statistics(_ symbols: TraceSymbols) -> StatisticsReport {
    var collector = StatisticsCollector(symbols: symbols)
    for line in lines { collector.consider(line.event, dialect: dialects[line.input]) }
    return collector.finish()
  }
}
