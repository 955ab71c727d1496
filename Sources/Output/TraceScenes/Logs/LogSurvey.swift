package import RaftTraceChecker
package import TraceFormat

/// Collects, in one pass, the tree of a group's entries and where each server's log ends in it.
package struct LogSurvey {
  /// The last entry that the trace has shown of a server's log.
  package struct End {
    package var entry: LogPosition
    /// Whether the log is known to end there at the server's last line.
    package var isExact: Bool
    package var runs: [ShownLog.Run]
  }

  package let group: GroupID
  package private(set) var tree: TreeSurvey
  package private(set) var ends: [ServerID: End] = [:]
  /// The indices of each term's entries that some log was shown to have.
  package private(set) var extents: [Term: ClosedRange<LogIndex>] = [:]

  /// The violation that the tree can show, its index, and the entries that logs had there.
  package let violation: Violation?
  package private(set) var disputed: LogIndex?
  package private(set) var rivals: [LogEntry] = []
  private let symbols: TraceSymbols
  private let omitsLines: Bool
  private var tracker: StateTracker
  private var states: [ServerID: ShownState] = [:]

  package init(_ result: CheckResult, group: GroupID? = nil) {
    self.group =
      group ?? result.diagnosis.story?.group ?? result.diagnosis.statistics?.groups.mostEventful(1).first?
      .group
      ?? TraceSymbols.defaultGroup
    symbols = result.symbols
    omitsLines = result.report.writtenReading.omission != nil
    tree = TreeSurvey(symbols: symbols)
    tracker = StateTracker(result)
    let violations = result.report.violations.filter { [own = self.group] in
      $0.group == own && $0.kind.isAboutBranches
    }
    violation = violations.first { $0.kind == .stateMachineSafety } ?? violations.first
    disputed = violation?.clash.index
    if case .entriesDiffer(let shared, _)? = violation?.clash { disputed = shared }
    rivals = violations.flatMap(\.witnesses).compactMap(\.statement.entry)
  }

  package mutating func add(_ written: TraceEvent, dialect: SourceDialect) {
    guard written.group == group, !symbols.areClients(written.server) else { return }
    let event = written.withCanonicalServers(symbols)
    var reading = dialect
    if omitsLines { reading.leavesCompletenessOpen = false }
    tree.consider(event, dialect: reading)

    let (state, log) = tracker.state(
      after: event, from: states[event.server] ?? ShownState(), dialect: dialect)
    states[event.server] = state
    if let disputed, log[disputed].payload.isKnown, !rivals.contains(log[disputed]) {
      rivals.append(log[disputed])
    }
    if let run = log.runs.last, run.term > .zero {
      let known = extents[run.term] ?? run.indices
      extents[run.term] =
        min(known.lowerBound, run.indices.lowerBound)...max(known.upperBound, run.indices.upperBound)
      let last = LogPosition(term: run.term, index: run.indices.upperBound)
      ends[event.server] = End(
        entry: last, isExact: state.lastLogIndex == .exactly(last.index), runs: log.runs)
    } else if let end = log.end.value, end < ends[event.server]?.entry.index ?? .zero {
      ends[event.server] = nil
    } else {
      ends[event.server]?.isExact = false
    }
  }
}
