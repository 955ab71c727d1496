import TraceFormat
import TraceStatistics

extension RecordedTrace {
  /// The story that `check` tells, or that of another violation.
  package func story(of target: ViolationTarget? = nil, in report: CheckReport, _ symbols: TraceSymbols)
    -> ViolationStory?
  {
    let subject = target?.findings(in: report).first
    // A rejected step is its own cause, so that no history is needed to find one.
    let isRejectedStep = subject?.isRefutation ?? (report.leadingRefutation != nil)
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

  /// Nil unless one step of a server is to blame, and the model's correct handler does something else.
  package func failingCase(of target: ViolationTarget, in report: CheckReport, _ symbols: TraceSymbols)
    -> FailingCase?
  {
    guard var story = story(of: target.isLeading(in: report) ? nil : target, in: report, symbols) else {
      return nil
    }
    if let leading = leadingStory(thatExplains: story, in: report, symbols) { story = leading }
    guard story.subject.property?.isAboutClients != true, let step = story.wrongStep else { return nil }
    // In a cluster, lost state is an operator's doing or a disk's.
    if case .lostState = story.cause, dialects.contains(where: { $0.needs.denies(.oneCluster) }) {
      return nil
    }
    let model = Counterexample(self, report: report, symbols: symbols)
    if let model, model.fault.step.position != step.position { return nil }
    let events = lines.map(\.event)
    let modelEvents = model.map { model in
      model.behavior.states.filter { $0.number <= model.wrongState }.flatMap(\.events)
    }
    let record = StepRecord(
      of: story, events: events, states: states(report, symbols),
      situation: supports(in: story.group, symbols).situation(of: step), exchanges: modelEvents ?? events,
      dialect: SourceDialect(common: dialects),
      symbols)
    return record.flatMap { FailingCase(of: story, $0) }
  }

  /// The story that `check` tells, if it is that of a wrong step which leads to the damage in another story.
  ///
  /// The replay may know the cause better than the six rules do.
  package func leadingStory(
    thatExplains other: ViolationStory, in report: CheckReport, _ symbols: TraceSymbols
  )
    -> ViolationStory?
  {
    guard other.subject.isHarm, let leading = story(in: report, symbols),
      !leading.subject.isHarm
    else { return nil }
    return leading.consequences.contains { $0.property == other.subject.property } ? leading : nil
  }

  private func statistics(_ symbols: TraceSymbols) -> StatisticsReport {
    var collector = StatisticsCollector(symbols: symbols)
    collector.consider(
      items: recording.inherited + recording.sourceItems + [.note(.lifetimes(recording.lifetimes))])
    collector.test = recording.test
    for line in lines { collector.consider(line.event, dialect: dialects[line.input]) }
    return collector.finish()
  }
}
