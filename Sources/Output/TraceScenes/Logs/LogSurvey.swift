package import RaftTraceChecker
import TraceFormat
import TraceWording

/// Collects, in one pass, the tree of a group's entries and where each server's log ends in it.
package struct LogSurvey {
  package let group: GroupID
  package private(set) var tree: TreeSurvey
  /// The last that the trace has shown of each server's log.
  package private(set) var ends: [ServerID: LogPath] = [:]
  /// The log that each server last showed to be committed.
  private var commits: [ServerID: LogPath] = [:]
  /// The indices of each term's entries that some log was shown to have.
  package private(set) var extents: [Term: ClosedRange<LogIndex>] = [:]

  /// The violation that the tree can show, and its index.
  package let violation: Finding?
  package private(set) var disputed: LogIndex?
  /// Each entry that a log had at that index, with such a log.
  private var rivals: [(entry: LogEntry, path: LogPath)] = []
  /// The latest of these entries that each server had.
  private var disputedEntries: [ServerID: LogEntry] = [:]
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
    omitsLines = result.report.recording.changes.omission != nil
    tree = TreeSurvey(symbols: symbols)
    tracker = StateTracker(result)
    let violations = result.report.violations.filter { [own = self.group] in
      $0.group == own && $0.isAboutBranches
    }
    violation = violations.first { $0.property == .stateMachineSafety } ?? violations.first
    disputed = violation?.index
    if case .entriesDiffer(let shared, _)? = violation?.values { disputed = shared }
    for witness in violations.flatMap(\.witnesses) { add(witness) }
  }

  /// The logs that are disputed or committed, whether a server still has them or not.
  package var earlierPaths: [LogPath] { rivals.map(\.path) + commits.values.sorted { $0.server < $1.server } }

  package mutating func add(_ written: TraceEvent, dialect: SourceDialect) {
    guard written.group == group, !symbols.areClients(written.server) else { return }
    let event = written.withCanonicalServers(symbols)
    var reading = dialect
    if omitsLines { reading.leavesCompletenessOpen = false }
    tree.consider(event, dialect: reading)

    let (state, log) = tracker.state(
      after: event, from: states[event.server] ?? ShownState(), dialect: dialect)
    states[event.server] = state
    if let disputed, log[disputed].payload.isKnown { disputedEntries[event.server] = log[disputed] }
    if let run = log.runs.last, run.term > .zero {
      let known = extents[run.term] ?? run.indices
      extents[run.term] =
        min(known.lowerBound, run.indices.lowerBound)...max(known.upperBound, run.indices.upperBound)
      var path = LogPath(
        server: event.server, last: LogPosition(term: run.term, index: run.indices.upperBound), runs: log.runs
      )
      path.isExact = state.lastLogIndex == .exactly(path.last.index)
      if violation != nil { path.commands = commands(in: log, of: event.server) }
      ends[event.server] = path
      addEarlierPaths(of: path, at: event)
    } else if let end = log.end.value, end < ends[event.server]?.last.index ?? .zero {
      ends[event.server] = nil
    } else {
      ends[event.server]?.isExact = false
    }
  }

  /// A log keeps only its recent commands, so the disputed one is added while its entry remains.
  private func commands(in log: ShownLog, of server: ServerID) -> [LogEntry] {
    log.entriesWithPayloads + disputedEntries[server].asList.filter(log.holds)
  }

  /// Keeps the committed part of a log, and its part up to the disputed entry, because either may be overwritten.
  private mutating func addEarlierPaths(of whole: LogPath, at event: TraceEvent) {
    var path = whole
    if path.isExact, let index = event.statedCommitIndex, index > .zero, index <= path.last.index {
      path.commit = (index, event.witness(ofCommit: index))
      let committed = path.prefix(through: index)
      if committed.last != commits[path.server]?.last || index != commits[path.server]?.commit?.index {
        commits[path.server] = committed
      }
    }
    guard let disputed, let entry = path.commands.first(where: { $0.index == disputed }) else { return }
    if path.commit?.index ?? .zero < disputed { path.commit = nil }
    addRival(path.prefix(through: disputed), holding: entry)
  }

  private mutating func addRival(_ path: LogPath, holding entry: LogEntry) {
    guard let known = rivals.firstIndex(where: { $0.entry == entry }) else {
      return rivals.append((entry, path))
    }
    let addsCommit = rivals[known].path.commit == nil && path.commit != nil
    // A path from a witness shows nothing before its entry.
    let addsEntries = rivals[known].path.runs.isEmpty && rivals[known].path.commit == nil
    if addsCommit || addsEntries { rivals[known].path = path }
  }

  /// Takes the disputed entry from a line of a proof, which may show a command that no log has.
  private mutating func add(_ witness: Witness) {
    guard let entry = witness.statement.entry, entry.index == disputed, entry.payload.isKnown,
      let position = entry.position.value
    else { return }
    let server = symbols.canonical(witness.server)
    var path = LogPath(server: server, last: position, commands: [entry])
    if case .applied = witness.statement { path.commit = (entry.index, witness) }
    disputedEntries[server] = entry
    addRival(path, holding: entry)
  }
}

extension TraceEvent {
  /// The commit index that the line itself shows for the time after the event.
  fileprivate var statedCommitIndex: LogIndex? {
    committedEntry?.index ?? (observation.moment == .after ? observation.commitIndex.value : nil)
  }
}
