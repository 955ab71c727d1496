public import TraceFormat

/// The outcome of checking files: the report, the names that it refers to, and what could not be read.
///
/// A test should require both that ``verdict`` is `conforms` and that ``wasReadToEnd`` is true. An empty list of
/// ``violations`` is not enough, because an inconclusive check has one too.
public struct CheckResult {
  /// A violation with its names resolved.
  public struct NamedViolation: Hashable, Sendable {
    /// The property, or for an event that no step of Raft explains, the requirement that it fails.
    public let name: String
    public let group: String
    /// The servers of the lines that prove it, without repetitions.
    public let servers: [String]
    /// The lines that prove it, as `file:line`.
    public let locations: [String]
  }

  public package(set) var report: CheckReport
  /// The leaders, the warnings and the story of the first violation.
  public let diagnosis: Diagnosis
  /// Resolves the numbers of servers, groups and files in the report.
  public let symbols: TraceSymbols
  /// The format and the line counts of each file that was read.
  package let files: [TraceInput.File]
  /// Why other files were not read: they are empty, or no format recognizes them.
  public let refusals: [ReadingError]
  /// The files that were skipped on purpose, such as duplicates.
  package internal(set) var omissions: [InputFiles.Omission] = []
  /// The text of the guessed lines that findings cite, by `file:line`; `quoteGuessedLines` reads them.
  package internal(set) var quotations: [String: String] = [:]
  /// Whether every file was read to its end.
  ///
  /// If not, `conforms` holds only for the part that was read.
  public let wasReadToEnd: Bool

  public var verdict: Verdict { report.verdict }

  /// The phases of the cluster, if the input is that of one.
  package var course: ClusterCourse? { diagnosis.course(report, symbols) }

  /// The steps that differ from the paper but are not proven unsafe; they are warnings and never change the verdict.
  package var deviations: [ReplayDeviation] { report.deviations }

  /// The refused files, and the first few lines of each file that could not be read.
  public var readErrors: [ReadingError] { refusals + files.flatMap(\.errors) }

  /// The display names of the servers.
  public var servers: [String] { report.servers.map(symbols.displayName) }

  /// The violations of properties, then the events that no step of Raft explains; a guess proves none.
  public var violations: [NamedViolation] {
    let report = report.unconditional
    return (report.violations + report.ownRefutations).map { named($0.name, $0.group, $0.witnesses) }
  }

  private func named(_ name: String, _ group: GroupID, _ witnesses: [Witness]) -> NamedViolation {
    NamedViolation(
      name: name, group: symbols[group],
      servers: witnesses.map { symbols.displayName($0.server) }.uniqued,
      locations: witnesses.map { symbols.describe($0.position) })
  }
}

extension CheckResult {
  /// The result of checking events that were never in a file.
  package init(_ report: CheckReport, symbols: TraceSymbols) {
    self.init(
      report: report, diagnosis: Diagnosis(report).limited(toKindOf: report),
      symbols: symbols, files: [], refusals: [],
      wasReadToEnd: true)
  }
}

extension CheckPass {
  /// Draws the conclusions from the events of an input.
  mutating func finish(_ input: some ReadInput) -> CheckResult {
    // Releasing affects the whole process, so the many small checks of a test suite or a fleet leave it out.
    let isLarge = input.files.reduce(0) { $0 + $1.tally.events } > 10_000
    if isLarge { Allocator.releaseFreeMemory() }
    let whole = checker.finishInput(only: options.properties, tellsChapters: true)
    progress?.consider(checker.takeSteps())
    // Replacing the checker frees its memory, just before the statistics need the most.
    checker = TraceChecker(symbols: symbols, layers: [])
    if isLarge { Allocator.releaseFreeMemory() }
    var report = options.properties.map { whole.restricted(to: $0) } ?? whole
    let found = progress?.finish(input.files)
    report.progress = found?.progress ?? []
    report.isWithoutHistory = found != nil && found?.statistics == nil
    return CheckResult(
      report: report,
      diagnosis: Diagnosis(report, statistics: found?.statistics).limited(toKindOf: report).addingCourse(
        report, symbols),
      symbols: symbols, files: input.files,
      refusals: input.refusals, wasReadToEnd: input.wasReadToEnd)
  }
}

extension StatisticsCollector {
  /// Ends the analysis of these files.
  package mutating func finish(_ read: [TraceInput.File], _ symbols: TraceSymbols) -> StatisticsReport {
    // The events of a converted trace name the files that they were first read from, not the trace.
    let originals = read.filter { $0.tally.events == 0 && $0.logs.isEmpty || !$0.format.keepsOrigins }
    let files = originals.map { (symbols.file($0.name), $0.tally.linesWithoutServer) }
    let errors = read.flatMap(\.logs).map { ($0.file, $0.errors) }
    var report = finish(
      files: files.map(\.0), linesWithoutServer: Dictionary(files, uniquingKeysWith: +),
      errors: Dictionary(errors) { first, _ in first })
    report.mayShowLeader = read.isEmpty || read.contains(where: \.mayShowLeader)
    report.mayShowLostPeer = read.isEmpty || read.contains(where: \.mayShowLostPeer)
    if read.flatMap(\.logs).contains(where: \.errors.isWrapped) { report.withdrawDiagnosis() }
    report.lacksErrorLines =
      read.flatMap(\.logs).contains(where: \.lacksCauses)
      || kind == .cluster && report.citesAbsentLog(besides: read, symbols)
    return report
  }
}

extension StatisticsReport {
  /// Drops what rests on the absence of a later line, which a terminal may have made unreadable.
  fileprivate mutating func withdrawDiagnosis() {
    hasWrappedLogs = true
    groupWithoutEvents = nil
    for i in groups.indices {
      groups[i].situation = nil
      groups[i].ledger = nil
      groups[i].warnings.removeAll { $0.kind.category != .suspectedViolation }
    }
  }

  /// Whether the events of a cluster come from a log whose errors the input does not have.
  fileprivate func citesAbsentLog(besides files: [TraceInput.File], _ symbols: TraceSymbols) -> Bool {
    guard files.contains(where: { $0.format.keepsOrigins && $0.logs.isEmpty })
    else { return false }
    let present = Set(files.map(\.name) + files.flatMap(\.logs).map { symbols.path(of: $0.file) })
    let cited = clusters.flatMap(\.history.servers).flatMap(\.files).map(symbols.path(of:))
    return cited.contains { !present.contains($0) && !$0.contains(".ndjson") && !$0.contains(".jsonl") }
  }
}

extension StateTracker {
  package init(_ result: CheckResult) {
    self.init(result.report, statistics: result.diagnosis.statistics, symbols: result.symbols)
  }
}
