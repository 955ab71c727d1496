package import RaftTraceChecker
package import TraceFormat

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

  /// The path as it was given.
  package let name: String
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

  private(set) var isModel = false

  package static let schema = "raft-trace/cluster/1"

  /// A cluster of which nothing could be read.
  package init(_ name: String, error: ReadingError, exitStatus: Int) {
    (self.name, self.exitStatus, standing) = (name, exitStatus, .error)
    (warning, events, finding, summary) = (nil, nil, nil, error.description)
    json = line(errors: [error], notes: [], report: nil)
  }

  package init(_ name: String, _ result: CheckResult, exitStatus: Int, withJSON: Bool) {
    let context = ReportContext(result)
    let worst = result.diagnosis.warnings.first
    (self.name, self.exitStatus, warning, events) = (name, exitStatus, worst?.kind, result.report.events)
    standing =
      switch result.verdict {
      case .violates: .violates
      case _ where !result.wasReadToEnd: .error
      case .inconclusive: .inconclusive
      case .conforms: worst == nil && result.deviations.isEmpty ? .conforms : .warned
      }
    if standing == .error {
      let stopped = result.files.first { !$0.wasReadToEnd }?.errors.last
      (finding, summary) = (
        nil, (stopped ?? result.readErrors.first)?.description ?? "the input is incomplete"
      )
    } else {
      let (name, sentence) = Self.headline(of: result, context)
      (finding, summary) = (name, sentence + Self.omissions(of: result, context))
    }
    isModel = result.symbols.runKind == .model
    let tone = Assessment(result.report, context: context, words: StatisticsSentences(context)).tone
    switch standing {
    case .violates: word = TextSpan("VIOLATES", .violated)
    case .error: break
    case .inconclusive: word = TextSpan("INCONCLUSIVE", .undecided)
    case .warned, .conforms: word = TextSpan("CONFORMS", tone)
    }
    guard withJSON else { return }
    json = line(
      errors: result.readErrors, notes: result.omissions.map(\.description),
      report: ReportJSON(result.report, context: context))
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

  private static func headline(of result: CheckResult, _ context: ReportContext) -> (String?, String) {
    if let account = BehaviorAccount(result.report, context: context) {
      if case .property(let violation)? = account.violation {
        return (violation.property.rawValue, account.summary)
      }
      let rule = account.wrongStep?.fault.kind ?? account.violation?.rule
      if rule != nil || result.deviations.isEmpty { return (rule, account.summary) }
    }
    let sentences = Sentences(symbols: result.symbols)
    switch result.diagnosis.story?.subject {
    case .violation(let violation): return (violation.property.rawValue, sentences.sentence(violation.clash))
    case .refutation(let refutation):
      let name = refutation.nearMisses.first?.rule.name ?? ConformanceDescription.name
      return (name, sentences.fault(refutation))
    case nil: break
    }
    let report = result.report
    let reason = InconclusiveReason(report, context: context)?.clause
    let reservation = reason.map { "; no verdict: \($0)" } ?? ""
    if let incident = result.diagnosis.leadingIncident {
      return (incident.cause?.name, incident.headline(StatisticsSentences(context)) + reservation)
    }
    let warnings = result.diagnosis.warnings
    if let failed = warnings.first, failed.kind == .testFailed,
      let step = warnings.first(where: { $0.missingStep != nil })
    {
      let words = StatisticsSentences(context)
      return (step.kind.name, "\(words.title(failed)): \(words.title(step))\(reservation)")
    }
    if let warning = warnings.first {
      let deviations = DeviationSentences.summary(of: report).map { "; \($0)" } ?? ""
      return (warning.kind.name, StatisticsSentences(context).title(warning) + reservation + deviations)
    }
    if let words = DeviationSentences.all(in: report, sentences).first {
      let line = words.deviation.lines[0]
      let place = LinePlaces(result.symbols).location(line.position, isNamed: true)
      return (words.name, "deviation at \(place): \(words.sentence(line))\(reservation)")
    }
    if let reason { return (nil, reason) }
    guard !report.properties.isEmpty else { return (nil, "the replay found no wrong step") }
    return (
      nil,
      "\(report.count(.held)) of \(Numerals.count(report.properties.count, "property", "properties")) checked"
    )
  }

  /// A clause to append to the summary, about input that was not checked; empty if there is none.
  private static func omissions(of result: CheckResult, _ context: ReportContext) -> String {
    guard result.verdict != .violates else {
      return result.wasReadToEnd ? "" : "; not all input could be read"
    }
    let files = result.omissions.reduce(0) { count, omission in
      if case .unrecognized(let names, _) = omission { count + names.count } else { count }
    }
    let lines = context.tally.badLines
    let parts = [(files, "file"), (lines, "bad line")].filter { $0.0 > 0 }.map { Numerals.count($0, $1) }
    return parts.isEmpty ? "" : "; skipped " + Numerals.list(parts, "and")
  }

  private func line(errors: [ReadingError], notes: [String], report: ReportJSON?) -> String {
    JSONWriter.document(isIndented: false) {
      $0.member("schema", Self.schema)
      $0.member("cluster", name)
      $0.member("verdict", verdict)
      $0.member("exitStatus", exitStatus)
      $0.member("finding", finding)
      $0.member("summary", summary)
      $0.member("errors", errors.map(\.description))
      $0.member("notes", notes)
      if let report { $0.object("report", report.write(to:)) }
    }
  }
}
