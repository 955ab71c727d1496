package import RaftTraceChecker
import TraceFormat

/// What a report says about its input: what was read, what that cannot show, and what the input reports itself.
package struct InputAccount {
  package static let guessNotice =
    "The servers, roles and terms in these lines were guessed and may be wrong."

  @Indirect private(set) var report: CheckReport
  @Indirect private(set) var context: ReportContext
  let diagnosis: Diagnosis
  private let places: LinePlaces
  private let nameWidth: Int

  /// - Parameter nameWidth: the most columns of a file's name.
  package init(_ report: CheckReport, context: ReportContext, nameWidth: Int = 10_000) {
    self.report = report
    self.context = context
    self.nameWidth = nameWidth
    diagnosis = context.diagnosis(of: report)
    places = LinePlaces(context.symbols)
  }

  var groups: [StatisticsReport.Group] { diagnosis.statistics?.groups ?? [] }

  func name(_ file: String) -> String { VisibleText.keepingEnd(of: places.name(file), width: nameWidth) }

  /// Why the verdict is inconclusive, if its line does not say all.
  package var indecision: String? {
    let reason = InconclusiveReason(report, context: context)
    return printAdvice == nil ? reason?.explanation(name: name) : reason?.cause(name: name)
  }

  /// A failure that the input reports itself, and how the check relates to it.
  package var statedVerdict: (place: String, text: String)? {
    guard let input = context.inputs.first(where: { $0.tally.statedVerdict != nil }),
      let stated = input.tally.statedVerdict,
      diagnosis.warnings.first?.kind != .testFailed
    else { return nil }
    let response =
      stated.kind == .liveness
      ? " This check covers safety only."
      : report.findsViolation ? "" : " This check found no safety violation that explains it."
    return ("\(name(input.file)):\(stated.line)", "says “\(stated.text)”\(response)")
  }

  /// The period that `--since` and `--until` select.
  package var period: String? {
    diagnosis.statistics.flatMap {
      StatisticsSentences(context).sentence($0.period, ClockWords(context.symbols))
    }
    .map { "\($0) Safety was checked on the whole trace." }
  }

  /// Names what makes the command fail under `--fail-on` or `--strict`.
  package var failure: String? {
    guard report.verdict != .violates else { return nil }
    let state = course?.phase.state
    let warnings =
      diagnosis.warnings.filter { context.fails(on: $0) }.map(\.kind.name)
      + report.deviations.map(\.rule.name).filter { context.fails(on: $0) }
    let causes = diagnosis.incidents.filter { context.fails(on: $0) }.compactMap(\.cause?.name)
    let states = context.fails(on: state) ? ["the state \(state.word)"] : []
    let names = (states + warnings + causes).uniqued
    if names.isEmpty, let asked = context.failingState, state?.mayHide(asked) == true {
      return "--fail-on outage exits with 2, because the logs do not show whether there is a quorum."
    }
    guard !names.isEmpty else { return strictFailure }
    return "The check fails because --fail-on matches \(Numerals.list(names, "and"))."
  }

  private var course: ClusterCourse? { diagnosis.course(report, context.symbols) }

  /// How old the last line is, because a dead cluster is as silent as a healthy one; nil unless that was asked for.
  package var age: String? {
    let clock = ClockWords(context.symbols)
    guard let now = context.now, let end = course?.open.end, end <= now,
      clock.hasYear(end)
    else { return nil }
    let zone = context.symbols.hasLocalTimes ? ", if its time is UTC" : ""
    return "The last line is \(DurationWords.whole(max(now - end, Duration.seconds(1)))) old\(zone)."
  }

  /// How many tests passed and failed; nil unless a guessed log or MIT's Raft lab reports any.
  package var testResults: String? {
    let tests = context.inputs.map(\.tally.tests).filter {
      $0.isLabOutput || report.isGuess && $0.countsPasses
    }
    let passed = tests.reduce(0) { $0 + $1.passedCount }
    let failed = tests.reduce(0) { $0 + $1.failedCount }
    guard passed + failed > 0 else { return nil }
    return
      "\(Numerals.count(passed, "test")) passed and \(failed == 0 ? "none" : Numerals.grouped(failed)) failed."
  }

  /// What was read, and what it could not show.
  package var coverage: String {
    [reading, scope, undecidedProperty].compactMap { $0 }.joined(separator: " ")
  }

  /// A property whose check was given up, or that clients' operations were recorded for and could not decide.
  private var undecidedProperty: String? {
    guard report.verdict != .inconclusive else { return nil }
    if let property = report.properties.first(where: { $0.gaveUp != nil }) {
      return "\(property.kind.name) was not decided: \(property.gaveUp ?? "")."
    }
    let isToldAsGap = report.unusedEvidence.contains { $0.reason == .operationsAfterGap }
    guard report.verdict == .conforms, !isToldAsGap,
      let property = report.properties.first(where: \.hasUncheckedReads)
    else { return nil }
    return "\(property.kind.name) was not decided: no event shows \(Numerals.list(property.missing, "or"))."
  }

  /// Counts lines, logs or events, to which `scope` refers as "They".
  private var reading: String {
    // The checker also counts the lines about a whole process as a group.
    let groupCount = groups.isEmpty ? report.groups : groups.count { !$0.history.isReplaced }
    let inGroups = groupCount > 1 ? " in \(Numerals.count(groupCount, "group"))" : ""
    let formats = context.inputs.map(\.format).uniqued
    let lines = Numerals.count(context.tally.lines, "line")
    guard context.isFromLogs || report.events == 0, !formats.isEmpty else {
      let files = context.inputs.count > 1 ? " from \(Numerals.count(context.inputs.count, "file"))" : ""
      return "Read \(Numerals.count(report.events, "event"))\(inGroups)\(files)."
    }
    let programs = diagnosis.cluster?.situation?.programs ?? []
    let kinds = programs.isEmpty ? formats.filter(LogMappings.isBuiltIn) : programs
    let logs = Numerals.count(
      context.inputs.count, kinds.count == 1 && !report.isGuess ? "\(kinds[0]) log" : "log")
    let withGroups = groupCount > 1 ? ", with \(Numerals.count(groupCount, "group"))" : ""
    guard context.inputs.count > 1 else { return "Read \(lines) of \(logs)\(withGroups)." }
    return "Read \(logs)\(length.map { " that span \($0)" } ?? "")\(withGroups)."
  }

  /// The period of the longest log; different logs may be in different time zones.
  private var length: String? {
    let periods = (diagnosis.statistics?.clusters ?? []).flatMap(\.datedLogs).map(\.during)
    guard period == nil, let longest = periods.max(by: { $0.length < $1.length }) else { return nil }
    let times = TimeWords(clock: ClockWords(context.symbols), end: longest.end)
    return times.span(since: longest.begin, isSpelledOut: true)
  }

  private var scope: String? {
    if let versions = context.olderVersions.first {
      return
        "No mapping describes the log of \(versions), so \(context.isLogWithoutEvents(report) ? "only its errors were read" : "nothing was checked")."
    }
    if context.isLogWithoutEvents(report) {
      return report.isGuess
        ? "No mapping describes this log, so only its errors were read."
        : "A safety check needs a start or an election."
    }
    if report.isGuess { return String(joining: [guessedScope, testResults]) }
    if report.isRestricted, !report.properties.isEmpty { return "The other properties were not checked." }
    let replay = report.conformance
    if let divergence = replay?.unsupportedDivergence {
      return "Their messages were not replayed, because the dialect declares \(divergence.rawValue)."
    }
    if let count = replay?.refutationCount, count > 1 {
      return "\(Numerals.grouped(count)) steps break a rule of Raft."
    }
    guard report.verdict != .inconclusive else { return nil }
    let isReplayed = replay.map { $0.facts > 0 && $0.status != .inconclusive } ?? false
    if isReplayed, replay?.partial == nil {
      if report.verdict == .violates { return nil }
      if context.tally.badLines > 0 { return "The steps between the gaps were checked against Raft's rules." }
      return replay?.limits.isEmpty == true
        ? "Each step was checked against Raft's rules."
        : "Some of Raft's rules could not be checked (--details)."
    }
    if isReplayed, let replay, replay.checkedMessages != 0 {
      return replay.showsStates
        ? "They show the messages and some of the servers' state."
        : "They show the messages, not the servers' state."
    }
    guard !report.properties.isEmpty else { return "Only terms and elections were replayed." }
    let parts = CheckedParts(report, context: context)
    switch (parts.elections, parts.replication) {
    case (true, true): return "They show elections and some entries."
    case (true, false): return "They show elections, not replication."
    case (false, true): return "They show entries, but too little to check elections."
    case (false, false):
      return parts.clients
        ? "They show what clients saw, not elections or replication."
        : "Votes and replication could not be checked."
    }
  }

  /// What a guess without a finding has checked.
  private var guessedScope: String? {
    guard report.guess != nil, !report.findsViolation, report.reservation == nil else { return nil }
    guard report.showsLeader else { return "None shows a leader with its term." }
    let topics: KeyValuePairs<PropertyKind, String> = [
      .electionSafety: "leaders", .oneVotePerTerm: "votes", .termMonotonic: "terms",
      .commitMonotonic: "commit indexes", .stateMachineSafety: "committed entries",
    ]
    let held = report.properties.filter { $0.status == .held }.map(\.kind)
    let checked = topics.filter { held.contains($0.key) }.map(\.value)
    return checked.isEmpty
      ? nil : "If the guess is right, the \(Numerals.list(checked, "and")) show no violation."
  }

  package static func wish(toLog fact: String) -> String { "To check more, log \(fact)." }
}
