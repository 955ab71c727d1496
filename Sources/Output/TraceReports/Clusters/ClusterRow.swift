package import RaftTraceChecker
package import TraceFormat
package import TraceWording

/// The result of checking one cluster among many, rendered so that it no longer needs its symbols.
package struct ClusterRow: Sendable {
  /// How a check ended, worst first.
  package enum Standing: Comparable, CaseIterable, Sendable {
    case violates
    /// The input is missing or was not read to its end.
    case error
    case inconclusive
    case warned
    case conforms
  }

  /// A failed test, with the line that reports it.
  package struct Failure: Sendable {
    let test: String
    let place: String
    package let sentence: String
  }

  /// The path as it was given.
  package let name: String
  /// That path and the others that were read with it.
  let paths: [String]
  /// The test that a recorder has named; nil under `--redact`.
  let test: String?
  /// The latest trace of the same test, unless that is this one.
  let laterTrace: String?
  /// False if the row stands for the failed tests without a certain trace.
  let hasTrace: Bool
  /// The failures that a tester reports.
  package private(set) var failures: [Failure] = []
  /// Whether `--fail-on step` would fail on a warning.
  package private(set) var failsOnStep = false
  /// Whether the summary says that some input was not used.
  private(set) var hasCaveat = false
  /// What a run that conforms leaves unchecked, as a clause.
  private(set) var uncheckedParts: String?
  package let standing: Standing
  /// The status with which a check of this cluster alone exits.
  package let exitStatus: Int
  /// The most serious warning.
  package let warning: WarningKind?
  /// Nil if nothing was read.
  package let events: Int?
  /// The property, rule, cause or warning that `summary` is about.
  package let finding: String?
  package let summary: String
  /// The first word of the cluster's report.
  package private(set) var word = TextSpan("ERROR", .remark)
  /// The line of JSON, if it was asked for.
  package private(set) var json = ""

  /// The rules that the run breaks, and those from which it departs with `--allow`.
  private(set) var brokenRules: [String] = []
  private(set) var allowedRules: [String] = []
  package private(set) var showsDamage = false
  private(set) var isModel = false
  /// Nil unless the report is about the state of a cluster.
  package private(set) var state: Phase.State?

  /// The word before the summary in a table.
  package var label: String? { state?.word ?? findingName }
  /// The finding as text names it.
  var findingName: String? { finding.map(Rule.displayName(for:)) }

  /// Whether the summary says no more than the first of `failures`.
  package var repeatsFailure: Bool { failures.first?.sentence.hasPrefix(summary) == true }

  /// Whether the failures are from a tester's output, and not from a note in the trace.
  var hasTesterOutput: Bool { !hasTrace || paths.count > 1 }

  /// Whether the run of a test has a report that its author should read.
  package var needsAttention: Bool { standing <= .inconclusive || exitStatus != 0 || failsOnStep }

  package static let schema = "raft-trace/cluster/1"

  /// A cluster of which nothing could be read.
  package init(_ run: TestedRun, error: ReadingError, exitStatus: Int) {
    name = Redaction.path(run.path)
    paths = run.paths.map(Redaction.path)
    test = Self.test(of: run)
    laterTrace = run.laterTrace.map(Redaction.path)
    hasTrace = run.hasTrace
    self.exitStatus = exitStatus
    standing = .error
    warning = nil
    events = nil
    finding = nil
    summary = error.description
    json = line(errors: [error], notes: [], report: nil)
  }

  package init(_ run: TestedRun, _ result: CheckResult, exitStatus: Int, withJSON: Bool) {
    let context = ReportContext(result)
    let headline = Headline(result.report, context: context)
    let worst =
      result.diagnosis.notableWarnings.first ?? result.diagnosis.warnings.first(where: \.repeatsViolation)
    name = Redaction.path(run.path)
    paths = run.paths.map(Redaction.path)
    test = Self.test(of: run)
    laterTrace = run.laterTrace.map(Redaction.path)
    hasTrace = run.hasTrace
    failures = Self.failures(in: result, doubts: run.doubts, context)
    failsOnStep = result.diagnosis.warnings.contains(where: ReportContext.isStep)
    self.exitStatus = exitStatus
    warning = worst?.kind
    events = result.report.events
    standing =
      switch result.verdict {
      case .violates: .violates
      case _ where !result.wasReadToEnd: .error
      case .inconclusive: .inconclusive
      case .conforms:
        worst == nil && result.deviations.isEmpty && headline.cluster?.needsMore != true
          ? .conforms : .warned
      }
    if standing == .error {
      let stopped = result.files.first { !$0.wasReadToEnd }?.errors.last
      finding = nil
      summary = (stopped ?? result.readErrors.first)?.description ?? "the input is incomplete"
    } else {
      finding = Self.topic(of: headline, result)
      let parts = Self.summary(of: headline, result, context)
      let untraced = "\(Numerals.count(failures.count, "failed test")) without a certain trace."
      summary = run.hasTrace ? parts.joined(separator: " ") : untraced
      hasCaveat = parts.count > 1
      word = headline.spans[0]
      state = headline.state
    }
    if standing >= .warned { uncheckedParts = context.uncheckedParts(of: result.report) }
    isModel = result.report.recording.kind == .model
    if standing == .violates {
      let steps = (result.report.conformance?.refutations ?? []).flatMap(\.rules).map(\.name)
      brokenRules = (finding.asList + steps).map(Rule.displayName(for:)).uniqued
      showsDamage = !result.report.damage.isEmpty
    }
    allowedRules = result.report.allowed.map { Rule.displayName(for: $0.name) }.uniqued
    guard withJSON else { return }
    json = line(
      errors: result.readErrors, notes: result.omissions.map(\.description) + run.doubts.uniqued,
      report: ReportJSON(result.report, context: context))
  }

  private static func test(of run: TestedRun) -> String? {
    Redaction.isActive ? nil : run.test.map(Redaction.quotation)
  }

  /// - Parameter doubts: for each failure, why it has no trace.
  private static func failures(in result: CheckResult, doubts: [String], _ context: ReportContext)
    -> [Failure]
  {
    let words = StatisticsSentences(context)
    let places = LinePlaces(result.symbols)
    return result.diagnosis.warnings.filter { $0.kind == .testFailed }.enumerated().map { number, warning in
      let sentences =
        [warning.sentence(words), warning.testerQuotation(words)] + doubts.dropFirst(number).prefix(1)
      let place = warning.facts[0].mainLine.map { places.location($0, isNamed: true) }
      let test = warning.facts.all(TestFailure.self).first?.test.name
      return Failure(test: test ?? "", place: place ?? "", sentence: sentences.joined(separator: " "))
    }
  }

  /// The machine-readable verdict.
  var verdict: String {
    switch standing {
    case .violates: Verdict.violates.rawValue
    case .error: "error"
    case .inconclusive: Verdict.inconclusive.rawValue
    case .warned, .conforms: Verdict.conforms.rawValue
    }
  }

  /// The name of the property, rule, cause or warning that a headline is about.
  private static func topic(of headline: Headline, _ result: CheckResult) -> String? {
    let diagnosis = result.diagnosis
    if result.report.suspectsViolation { return diagnosis.warnings.first?.kind.name }
    if let finding = result.report.leadingFinding(diagnosis) {
      guard finding.isRefutation, let behavior = headline.behavior else { return finding.name }
      return behavior.wrongStep?.name ?? ConformanceDescription.name
    }
    if let cause = headline.cluster?.current.first?.cause ?? diagnosis.leadingIncident?.cause {
      return cause.name
    }
    let worst = diagnosis.notableWarnings.first
    let step = worst?.kind == .testFailed ? diagnosis.warnings.first { $0.missingStep != nil } : nil
    return (step ?? worst)?.kind.name ?? result.deviations.first?.rule.name
  }

  /// The headline's sentence, and what a row would otherwise hide.
  private static func summary(of headline: Headline, _ result: CheckResult, _ context: ReportContext)
    -> [String]
  {
    var parts = [headline.behavior?.summary ?? headline.sentence]
    if result.verdict == .inconclusive, headline.finding != nil {
      parts.append("No verdict: \(headline.clause).")
    }
    if result.verdict != .violates,
      let words = DeviationSentences.all(in: result.report, Sentences(symbols: result.symbols)).first
    {
      let line = words.deviation.lines[0]
      let place = LinePlaces(result.symbols).location(line.position, isNamed: true)
      parts.append("See the deviation at \(place): \(words.sentence(line)).")
    }
    if result.report.guess == .trusted { parts.append(GuessWords.remark) }
    parts += omissions(of: result, context).asList
    if result.verdict != .violates {
      let input = InputAccount(result.report, context: context)
      parts += input.doubts.map(input.sentence) + input.unusedEvidence.map(input.sentence)
    }
    parts += headline.cluster?.remarks ?? []
    if headline.cluster?.needsMore == false, let past = headline.cluster?.earlier(atMost: 1).first {
      parts.append("Earlier: \(past.sentence)")
    }
    if parts.count > 1, !parts[0].hasSuffix(".") { parts[0] += "." }
    return parts
  }

  /// A sentence about input that was not checked.
  private static func omissions(of result: CheckResult, _ context: ReportContext) -> String? {
    guard result.verdict != .violates else {
      return result.wasReadToEnd ? nil : "Not all input could be read."
    }
    let files = result.omissions.reduce(0) { count, omission in
      if case .unrecognized(let names, _) = omission { count + names.count } else { count }
    }
    let lines = context.tally.badLines
    let parts = [(files, "file"), (lines, "bad line")].filter { $0.0 > 0 }.map { Numerals.count($0, $1) }
    return parts.isEmpty ? nil : "The check skipped \(Numerals.list(parts, "and"))."
  }

  private func line(errors: [ReadingError], notes: [String], report: ReportJSON?) -> String {
    JSONWriter.document(isIndented: false) {
      $0.member("schema", Self.schema)
      $0.member("cluster", name)
      $0.member("test", test)
      $0.member("verdict", verdict)
      $0.member("exitStatus", exitStatus)
      $0.member("state", (standing == .violates ? report?.state : state)?.word)
      $0.member("finding", finding)
      $0.member("summary", summary)
      $0.member("errors", errors.map(\.description))
      $0.member("notes", notes)
      if let report { $0.object("report", report.write(to:)) }
    }
  }
}
