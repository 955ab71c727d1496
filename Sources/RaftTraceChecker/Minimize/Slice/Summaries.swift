import TraceFormat

/// Writes the line that gives a server's state in place of its removed steps.
///
/// A summary states only what the original does: on one line, or by values that it carries from line to line.
struct Summaries {
  /// The most entries that a summary lists, unless its original line has more.
  private static let entryMaximum: UInt64 = 64

  let trace: RecordedTrace
  let states: OriginalStates
  let changes: RecordedChanges
  /// Whether each new term of a server has a line.
  let recordsTerms: Bool
  /// Whether commits have lines of their own.
  let recordsCommits: Bool

  /// The summary of some consecutive lines of one server, with the place of the line whose state it has.
  func summary(of removed: ArraySlice<Int>, as kind: RemovedSteps) -> (place: Int, event: TraceEvent)? {
    guard let change = removed.last(where: { states.isChange[$0] }) else { return nil }
    let isCarried = carriesValues(to: change)
    let stating = removed.filter { trace.lines[$0].event.statesResult }
    let place = isCarried ? change : stating.first { $0 >= change } ?? stating.last ?? change
    let source = trace.lines[place].event
    var summary = TraceEvent(
      group: source.group, server: source.server, position: source.position, kind: .observed,
      time: source.time)
    summary.position.caller = nil
    summary.summarizes = kind
    if source.observation.moment == .after {
      summary.observation = source.observation
      summary.observedLog = source.observedLog
    }
    if source.statesResult { summary.volatileState = source.volatileState }
    summary.observation.configuration = summary.observation.configuration.or(
      states[place].state.configuration)
    if isCarried, source.summarizes == nil { addCarriedValues(at: place, to: &summary) }
    return (place, summary)
  }

  private func carriesValues(to place: Int) -> Bool {
    let dialect = trace.dialects[trace.lines[place].input]
    let followsGap = trace.gaps.contains { $0.before <= place }
    return !followsGap
      && (dialect.isComplete || dialect.needs.suggests(.everyChange) && !dialect.showsMessages)
  }

  private func addCarriedValues(at place: Int, to summary: inout TraceEvent) {
    let (state, log) = states[place]
    let dialect = trace.dialects[trace.lines[place].input]
    var shown = summary.observation
    shown.currentTerm = shown.currentTerm.or(
      Observed(recordsTerms ? state.term.lowerBound : state.term.value))
    shown.role = shown.role.or(state.role)
    if shown.currentTerm.isKnown { shown.votedFor = shown.votedFor.or(state.votedFor) }
    let carriesLog = changes.carriesLogs(of: summary.group, dialect)
    // A snapshot may raise the commit index without a line for that.
    let coversSnapshot = state.commitIndex.lowerBound ?? .zero >= log.snapshotIndex.value ?? .zero
    if recordsCommits, coversSnapshot {
      shown.commitIndex = shown.commitIndex.or(Observed(state.commitIndex.lowerBound))
    }
    if !shown.lastLogIndex.isKnown {
      shown.lastLogIndex = state.lastLogIndex.exact
      shown.lastLogTerm = state.lastLogTerm
    }
    summary.observation = shown
    if carriesLog, summary.observedLog == nil { list(log, in: &summary) }
  }

  /// Lists the last entries whose terms are known.
  private func list(_ log: ShownLog, in summary: inout TraceEvent) {
    guard let end = summary.observation.lastLog.value, log.lastEntry == end else { return }
    let snapshot = summary.observation.snapshotIndex.or(log.snapshotIndex).value ?? .zero
    guard snapshot < end.index else { return }
    let count = min(end.index.rawValue - snapshot.rawValue, Self.entryMaximum)
    let entries = Array(
      (0..<count).map { log[LogIndex(end.index.rawValue - $0)] }.prefix(while: \.term.isKnown).reversed())
    guard let base = entries.first?.index.previous, base == snapshot || snapshot == .zero else { return }
    let baseTerm = base == .zero ? .known(.zero) : base == snapshot ? log[base].term : .unknown
    summary.observation.snapshotIndex = base == snapshot ? .known(snapshot) : .unknown
    summary.observedLog = ObservedLog(base: LogEntry(index: base, term: baseTerm), entries: entries)
  }
}

extension TraceEvent {
  fileprivate var statesResult: Bool { observation.moment == .after && observation.currentTerm.isKnown }
}
