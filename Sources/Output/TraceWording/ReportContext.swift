// TraceWording takes the results of a check, and hands on the sentences and labels that reports and diagrams
// share. Start with `ReportContext`, which holds what they need besides the findings, and `Headline`, the
// title of every output. The kind of run selects an account: `ClusterAccount` for a cluster's logs,
// `RunStory` for a test or a violation, and `BehaviorAccount` for a model checker's states.

package import RaftTraceChecker
package import TraceFormat

/// What a report needs besides the findings: the symbols, the input files and the descriptions of the properties.
package struct ReportContext {
  /// One input file and the result of reading it.
  package struct Input: Hashable, Sendable {
    /// The name as it was given on the command line.
    package var file: String
    /// The format's name, as `raft-trace formats` lists it.
    package var format: String
    package var tally: ReadingTally
    /// False if reading stopped at a bad line; nothing after it was checked.
    package var wasReadToEnd: Bool
    /// The mappings that have read it, or the logs that it was converted from.
    var mappings: [String] = []

    package init(file: String, format: String, tally: ReadingTally, wasReadToEnd: Bool = true) {
      self.file = file
      self.format = format
      self.tally = tally
      self.wasReadToEnd = wasReadToEnd
    }

    package init(_ file: TraceInput.File) {
      self.init(
        file: Redaction.path(file.name), format: file.format.name, tally: file.tally,
        wasReadToEnd: file.wasReadToEnd)
      mappings = file.logs.map(\.mapping)
    }
  }

  package var symbols: TraceSymbols
  /// What the input says about its run.
  @Indirect package var recording = Recording()
  /// In the order of the command line.
  package var inputs: [Input]
  /// The options used to read the input, such as `--mapping`, `my.yaml`; a suggested command needs them too.
  package var readingOptions: [String] = []
  /// The paths as the user gave them, with folders in place of their files.
  package var arguments: [String]?
  /// The leaders, warnings and story that were found with the report; nil if only the report is at hand.
  package var diagnosis: Diagnosis?
  /// The report that the diagnosis belongs to; nil unless the context is that of a check of files.
  @Indirect private(set) var checked: CheckReport?
  /// The text of the guessed lines that findings cite, by `file:line`.
  package var quotations: [String: String] = [:]
  /// Whether a warning counts as a failure in the JUnit and SARIF reports.
  package var failsOnWarning = false
  /// The warnings and deviations that count as failures, if they were chosen by name.
  package var failingWarnings: Set<String>?
  /// The mildest state of a cluster that counts as a failure; nil if none does.
  package var failingState: Phase.State?
  /// The present time, if the report is to say how old the last line is.
  package var now: WallTime?
  /// The files that have only journalctl's note that there are no entries.
  var emptyJournals: [String] = []
  /// The versions of programs that wrote a format which no mapping reads.
  var olderVersions: [String] = []
  /// The number of files that were not read at all, such as a damaged archive or a log in an unknown format.
  var refusedCount = 0

  package init(symbols: TraceSymbols, inputs: [Input], recording: Recording = Recording()) {
    self.symbols = symbols
    self.inputs = inputs
    self.recording = recording
  }

  /// The context of a check of files.
  package init(_ result: CheckResult) {
    self.init(
      symbols: result.symbols, inputs: result.files.map(Input.init), recording: result.report.recording)
    diagnosis = result.diagnosis
    checked = result.report
    quotations = result.quotations
    refusedCount = result.refusals.count
    olderVersions = result.files.compactMap(\.loggedErrors?.olderVersions).uniqued
    emptyJournals = result.files.filter(\.isEmptyJournal).map { Redaction.path($0.name) }
  }

  /// The number of files that were not read, or not to their end.
  package var unfinishedCount: Int { refusedCount + inputs.count { !$0.wasReadToEnd } }

  /// The diagnosis, or as much of one as the report alone gives.
  package func diagnosis(of report: CheckReport) -> Diagnosis {
    diagnosis ?? Diagnosis(report)
  }

  /// Whether the command fails unless everything is decided.
  package var isStrict = false

  /// The options with which another command accepts the same departures.
  package var allowingOptions: [String] {
    let allowed = checked?.acceptance.allowedNames ?? []
    let names = allowed.filter { name in !WarningKind.all.contains { $0.name == name } }
    return names.isEmpty ? [] : ["--allow", names.sorted().joined(separator: ",")]
  }

  /// The phases of the cluster that some statistics are about, as the check found them if there was one.
  package func course(of statistics: StatisticsReport) -> ClusterCourse? {
    if let checked, let diagnosis { return diagnosis.course(of: statistics, checked, symbols) }
    return recording.kind == .test ? nil : ClusterCourse(statistics, symbols)
  }

  /// Whether every file has only journalctl's note that there are no entries.
  package var hasOnlyEmptyJournals: Bool { !inputs.isEmpty && emptyJournals.count == inputs.count }

  /// Whether the input has only the results of a tester, and no events from the servers.
  package func hasOnlyTestResults(_ report: CheckReport) -> Bool {
    let hasNoTrace = inputs.count == 1 && inputs[0].tally.tests.isPaired
    return hasNoTrace
      || report.isGuess && report.events == 0 && inputs.contains { $0.tally.tests.isLabOutput }
  }

  /// Whether the input has no events, but has logged errors that the report summarizes.
  package func hasOnlyErrors(_ report: CheckReport) -> Bool {
    guard report.events == 0, let situation = diagnosis?.cluster?.situation else { return false }
    return !situation.problems.isEmpty || !situation.otherErrors.isEmpty
  }

  /// Whether the input has no Raft events, and its other lines identified it as the logs of known programs.
  package func isRoutine(_ report: CheckReport) -> Bool {
    report.events == 0 && diagnosis?.cluster != nil && tally.badLines == 0
      && !readingOptions.contains { $0.hasPrefix("--input-format") }
      && inputs.allSatisfy { $0.wasReadToEnd && LogMappings.isBuiltIn($0.format) }
  }

  /// Whether the input has no Raft events, and yet there is something to say about it.
  package func isLogWithoutEvents(_ report: CheckReport) -> Bool {
    hasOnlyErrors(report) || isRoutine(report)
  }

  /// The name of a cause among `failingWarnings` and in SARIF, where it must differ from a warning of the same name.
  package static func failureName(ofCause name: String) -> String { "Incident/\(name)" }

  /// The name of a warning among `failingWarnings` if it fails only as a wrong or missing step, and not as a symptom of faults.
  package static func failureName(ofStep name: String) -> String { "Step/\(name)" }

  /// The names under which a warning can count as a failure.
  package static func failureNames(of warning: ClusterWarning) -> [String] {
    [warning.kind.name] + (isStep(warning) ? [failureName(ofStep: warning.kind.name)] : [])
  }

  /// Whether a warning is about a wrong or missing step or a failed test, and not a symptom of faults.
  package static func isStep(_ warning: ClusterWarning) -> Bool {
    let isStalled = !warning.facts.all(Finding.self).isEmpty
    let isSuspicion = warning.kind.category == .suspectedViolation
    return isStalled || isSuspicion || warning.kind == .testFailed
  }

  package func fails(on warning: ClusterWarning) -> Bool {
    Self.failureNames(of: warning).contains { fails(on: $0) }
  }

  /// Whether incidents with this cause count as failures.
  package func fails(on incident: Incident) -> Bool {
    incident.cause.map { failingWarnings?.contains(Self.failureName(ofCause: $0.name)) == true } ?? false
  }

  /// Whether a state of the cluster counts as a failure.
  package func fails(on state: Phase.State?) -> Bool {
    guard let state, let failingState else { return false }
    return state <= failingState
  }

  /// Whether a warning or a deviation of this name counts as a failure.
  package func fails(on name: String) -> Bool { failingWarnings?.contains(name) ?? failsOnWarning }

  /// Whether all inputs are server logs of a built-in format.
  package var isFromLogs: Bool { inputs.allSatisfy { LogMappings.isBuiltIn($0.format) } }

  /// Whether all inputs are such logs, or were converted from them.
  var stemsFromLogs: Bool {
    inputs.allSatisfy { input in
      let formats = input.mappings.isEmpty ? [input.format] : input.mappings
      return formats.allSatisfy(LogMappings.isBuiltIn)
    }
  }

  /// The sum over all files.
  package var tally: ReadingTally {
    inputs.reduce(into: ReadingTally()) { sum, input in
      sum.lines += input.tally.lines
      sum.events += input.tally.events
      sum.linesWithoutEvents += input.tally.linesWithoutEvents
      sum.linesWithoutServer += input.tally.linesWithoutServer
      sum.badLines += input.tally.badLines
      sum.gaps += input.tally.gaps
      sum.cutLines += input.tally.cutLines
      sum.linesOfOtherProcesses += input.tally.linesOfOtherProcesses
    }
  }
}
