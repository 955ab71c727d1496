package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The report as SARIF 2.1.0 (OASIS), which code hosts and editors show beside the lines of a file.
///
/// Each violation is a result at the first wrong line, with the lines of its proof as a code flow. Each warning and deviation is a result
/// too, and so is an inconclusive verdict, because a run without results is shown as a pass. A property that was not
/// observable has no line, so it is a notification of the run.
package struct ReportSARIF {
  @Indirect private var report: CheckReport
  @Indirect private var context: ReportContext
  private let version: String
  private let warnings: [ClusterWarning]
  private let incidents: [Incident]
  private let inconclusiveReason: InconclusiveReason?
  private let sentences: Sentences

  /// - Parameter version: raft-trace's own.
  package init(_ report: CheckReport, context: ReportContext, version: String) {
    self.report = report.unconditional
    self.context = context
    self.version = version
    warnings = context.diagnosis(of: report).warnings
    incidents = context.diagnosis(of: report).incidents
    inconclusiveReason = InconclusiveReason(report, context: context)
    sentences = Sentences(symbols: context.symbols)
  }

  /// The document, ended by a newline.
  package var text: String {
    var run = run
    run.notes = report.properties.filter { $0.status == .notObservable }.map {
      "\($0.kind.name) is not observable: \($0.whyUndecided)"
    }
    if report.guess == .trusted { run.notes += InputAccount(report, context: context).guessRemark.asList }
    if let account = BehaviorAccount(report, context: context) {
      run.notes += [account.opening, account.coverage()].filter { !$0.isEmpty }
    }
    return run.document(version: version) { members in
      members.object("properties") { properties in
        properties.member("verdict", report.verdict.rawValue)
        if let inconclusiveReason { properties.object("inconclusive") { inconclusiveReason.write(to: &$0) } }
      }
    }
  }

  /// The rules and results, which no longer need the symbols.
  package var run: SARIFRun {
    var results = inconclusiveReason.map { [result(of: $0)] } ?? []
    results += violations
    results += warnings.map { result(of: $0) }
    results += incidents.compactMap { result(of: $0) }
    results += DeviationSentences.all(in: report, sentences).map { result(of: $0) }
    // Code hosts refuse a result without a location, so such a result points to the first file.
    if let file = context.inputs.first?.file {
      for i in results.indices where results[i].locations.isEmpty {
        results[i].locations = [SARIFResult.Location(file: file, line: 1)]
      }
    }
    return SARIFRun(rules: usedRules, results: results, wasRead: context.unfinishedCount == 0)
  }

  /// The wrong step comes first, and replaces the result that has its rule and its line.
  private var violations: [SARIFResult] {
    let all = report.distinctFindings.map { result(of: $0) }
    guard let account = BehaviorAccount(report, context: context), let step = account.wrongStep,
      let state = account.words[account.behavior.state(of: step)], let violation = account.violation
    else { return leading(faultResult, among: all) }
    let wrong = SARIFResult(
      rule: violation.checkName, level: .error,
      message: "\(account.headline). \(account.opening) \(account.words.cause(step))",
      locations: [location(state.position)],
      proof: account.steps.compactMap { account.words[$0] }.map {
        (location($0.position), account.sentence($0))
      })
    return leading(wrong, among: all)
  }

  private func leading(_ wrong: SARIFResult?, among all: [SARIFResult]) -> [SARIFResult] {
    guard let wrong else { return all }
    return [wrong] + all.filter { $0.rule != wrong.rule || $0.locations != wrong.locations }
  }

  /// The fault at its step, with the story as its code flow; nil unless damage depends on it.
  private var faultResult: SARIFResult? {
    let diagnosis = context.diagnosis(of: report)
    guard report.verdict == .violates, let story = diagnosis.story, let fault = story.fault,
      let damage = fault.damage, let violation = report.leadingFinding(diagnosis)
    else { return nil }
    let words = sentences.explanation(of: fault)
    let parts = [words.headline + ".", words.cause, sentences.sentence(ofDamage: damage)]
    let steps = story.told.steps.flatMap(\.facts)
    return SARIFResult(
      rule: violation.checkName, level: .error, message: parts.compactMap(\.self).joined(separator: " "),
      locations: [location(fault.step.position)],
      proof: steps.map { (location($0.position), StatisticsSentences(context).sentence($0)) })
  }

  private var usedRules: [SARIFRun.Rule] {
    var rules = report.properties.map { property in
      let words = PropertyDescription(property.kind)
      return SARIFRun.Rule(
        id: property.kind.name, summary: "\(words.sentence) (\(words.reference))", why: words.why)
    }
    if report.conformance != nil {
      let summary = "\(ConformanceDescription.sentence) (\(ConformanceDescription.reference))"
      rules.append(
        SARIFRun.Rule(id: ConformanceDescription.name, summary: summary, why: ConformanceDescription.why))
    }
    let isTest = context.recording.kind == .test
    rules += warnings.map(\.kind).uniqued.map { kind in
      let isWithheld = !isTest && warnings.contains { $0.kind == kind && $0.isRepairWithheld }
      let advice = isWithheld ? DataRisk.precaution : kind.advice(isTest: isTest)
      return SARIFRun.Rule(
        id: kind.name, summary: kind.summary,
        why: "\(kind.meaning) \(kind.background(isTest: isTest)) \(advice)")
    }
    rules += incidents.compactMap(\.cause).uniqued.map { cause in
      let isWithheld = incidents.contains { $0.cause == cause && $0.plan.isRepairWithheld }
      let advice = isWithheld ? DataRisk.precaution : cause.generalAdvice
      return SARIFRun.Rule(
        id: Self.rule(of: cause), summary: cause.summary, why: "\(cause.meaning) \(advice)")
    }
    rules += report.deviations.map(\.rule).uniqued.map {
      let why = [$0.harm, $0.harmlessness, $0.tolerance].compactMap(\.self).joined(separator: " ")
      return SARIFRun.Rule(id: $0.name, summary: "\($0.sentence) (\($0.reference))", why: why)
    }
    return rules + (inconclusiveReason == nil ? [] : [.inconclusive])
  }

  private func result(of reason: InconclusiveReason) -> SARIFResult {
    let proof = reason.lines.map { (location: location($0.position), message: $0.says) }
    let suspected = report.suspicion.map { location($0.step.position) }
    let code = suspected?.code == nil ? nil : suspected.asList
    return SARIFResult(
      rule: SARIFRun.Rule.inconclusive.id, level: .error,
      message: "\(reason.headline)." + (reason.explanation().map { " \($0)" } ?? ""),
      locations: code ?? reason.place.map { [SARIFResult.Location(file: $0.file, line: $0.line ?? 1)] }
        ?? proof.suffix(1).map(\.location), proof: proof)
  }

  private func result(of violation: Finding) -> SARIFResult {
    SARIFResult(
      rule: violation.checkName, level: .error, message: sentences.sentence(violation),
      locations: [location(violation.position)],
      proof: violation.witnesses.map { (location($0.position), sentences.sentence($0)) })
  }

  private func result(of warning: ClusterWarning) -> SARIFResult {
    let words = StatisticsSentences(context)
    let main = warning.facts.compactMap { $0.mainLine }.prefix(1)
    return SARIFResult(
      rule: warning.kind.name, level: context.fails(on: warning) ? .error : .warning,
      message: "\(words.title(warning)). \(words.sentence(warning.facts[0]))",
      locations: (Array(main) + warning.evidence).map(location))
  }

  private static func rule(of cause: Cause) -> String { ReportContext.failureName(ofCause: cause.name) }

  private func result(of incident: Incident) -> SARIFResult? {
    guard let cause = incident.cause else { return nil }
    let words = StatisticsSentences(context)
    let text = ["\(incident.headline(words)).", incident.explanation(words), incident.action(words)]
    return SARIFResult(
      rule: Self.rule(of: cause),
      level: context.fails(on: incident)
        ? .error : incident.isRoutine || incident.isPlanned ? .note : .warning,
      message: text.compactMap { $0 }.joined(separator: " "), locations: incident.lines.map(location))
  }

  private func result(of words: DeviationSentences) -> SARIFResult {
    let lines = words.deviation.lines
    let text = ["\(words.title): \(words.sentence(lines[0])).", words.reason, words.advice]
    return SARIFResult(
      rule: words.name, level: context.fails(on: words.name) ? .error : .warning,
      message: text.compactMap { $0 }.joined(separator: " "), locations: lines.map { location($0.position) },
      occurrenceCount: words.deviation.count)
  }

  private func location(_ position: SourcePosition) -> SARIFResult.Location {
    let place = context.symbols.located(position)
    var location = SARIFResult.Location(file: context.symbols[place.file], line: Int(place.line))
    location.code = position.caller.flatMap { CodePlace(context.symbols[$0]) }
    location.codePath = location.code.flatMap { Self.path(of: $0.file, near: location.file) }
    return location
  }

  /// A recorder names a file relative to where the test ran, which is usually a folder above its trace.
  private static func path(of file: String, near trace: String) -> String? {
    guard !file.hasPrefix("/") else { return nil }
    let folders = trace.indices.filter { trace[$0] == "/" }.reversed().map { String(trace[...$0]) }
    return folders.map { $0 + file }.first { Platform.status(of: $0) != nil }
  }
}
