import RaftTraceChecker
import TraceFormat

/// What the first screen says about the input: what was skipped, what it claims itself, and how much could be checked.
extension FirstScreen {
  /// Writes what the verdict does not cover.
  package func writeUnread(to page: inout TextPage) {
    let explanation = whole.inconclusiveReason?.explanation {
      VisibleText.keepingEnd(of: rows.places.name($0), width: whole.options.width / 2)
    }
    if let explanation { page.paragraph(explanation, .undecided, indent: 2, hanging: 4, maximum: 6) }
    let remarks =
      unreadFiles + (context.hasOnlyErrors(report) ? [] : skippedLines) + readingRemarks
      + shortenedHistories + untestedFormats + partialRecordings
    let shown = remarks.prefix(remarks.count > limits.remarks ? limits.remarks - 1 : limits.remarks)
    for remark in shown { page.paragraph(remark, .undecided, indent: 2, hanging: 4, maximum: 2) }
    guard shown.count < remarks.count else { return }
    let rest = Numerals.count(remarks.count - shown.count, shown.isEmpty ? "part" : "more part")
    page.paragraph("\(rest) of the input could not be checked (--details).", .undecided, indent: 2)
  }

  private func shortName(_ input: ReportContext.Input) -> String {
    VisibleText.keepingEnd(of: rows.places.name(input.file), width: whole.options.width / 2)
  }

  private var unreadFiles: [String] {
    context.inputs.compactMap { input in
      let bad = "\(Numerals.count(input.tally.badLines, "line")) could not be parsed"
      switch (input.tally.badLines > 0, input.wasReadToEnd) {
      case (true, true): return "\(shortName(input)): \(bad)."
      case (true, false): return "\(shortName(input)): \(bad), and reading stopped early."
      case (false, false): return "\(shortName(input)): reading stopped early."
      case (false, true):
        // The events of a rotated log are attributed to an older file, so a later file may count none.
        let isSequel = context.symbols.isSequel(context.symbols.file(input.file))
        return input.tally.events == 0 && !context.hasOnlyTestResults(report)
          && !context.isLogWithoutEvents(report) && !isSequel && !isCompanion(input)
          && input.format != "tester" && context.symbols.behaviors.isEmpty
          ? "\(shortName(input)) has no Raft events." : nil
      }
    }
  }

  /// Whether a file is another kind of log than those with events, such as `health.log` beside `server.log`.
  private func isCompanion(_ input: ReportContext.Input) -> Bool {
    func parts(_ path: String) -> (folder: [Substring], kind: String) {
      let name = RotatedName(path)
      return (name.log.split(separator: "/").dropLast(), name.kind)
    }
    let own = parts(input.file)
    let others = context.inputs.filter { $0.tally.events > 0 && $0.format == input.format }.map {
      parts($0.file)
    }
    return LogMappings.mapping(named: input.format)?.hasCompanionLogs == true
      && others.contains { $0.folder == own.folder }
      && !others.contains { $0.kind == own.kind }
  }

  private var skippedLines: [String] {
    let tally = context.tally
    // Lines without a server are not mentioned again if they are the reason for an inconclusive verdict.
    var isExplained = false
    if report.verdict == .inconclusive, case .unreadElectionLines(_, _, let lines) = report.reservation {
      isExplained = lines.firstCause == .noServer
    }
    return [
      (
        isExplained ? 0 : tally.linesWithoutServer, "about Raft",
        "no server is named, and the file may hold several servers' logs"
      ),
      (tally.cutLines, "without a newline", "a value may be truncated"),
      (tally.linesOfOtherProcesses, "of killed instances", "the server's last start names another process"),
    ].filter { $0.0 > 0 }.map { "Skipped \(Numerals.count($0, "line")) \($1): \($2)." }
  }

  private var shortenedHistories: [String] {
    let ignored =
      diagnosis.statistics?.groups.flatMap { $0.facts(.missingEvidence, IgnoredEvents.self) } ?? []
    guard !ignored.isEmpty else { return [] }
    let count = Numerals.count(ignored.reduce(0) { $0 + $1.count }, "event")
    return ["The leaders and warnings omit \(count), because a server's history reached its limit."]
  }

  private var untestedFormats: [String] {
    context.inputs.map(\.format).uniqued.filter { LogMappings.mapping(named: $0)?.testing == .source }.map {
      "The format \($0) was not tested on real logs."
    }
  }

  private var readingRemarks: [String] {
    ReadingRemark.all(report, context, sentences).filter {
      report.verdict != .violates || !$0.limitsConformity
    }
    .map(\.summary)
  }

  /// Repeats a failure that the input reports itself, and says how the check relates to it.
  package func writeStatedVerdict(to page: inout TextPage) {
    guard let input = context.inputs.first(where: { $0.tally.statedVerdict != nil }),
      let stated = input.tally.statedVerdict,
      report.verdict == .violates || diagnosis.warnings.first?.kind != .testFailed
    else { return }
    page.flow(
      [
        .location("\(shortName(input)):\(stated.line)"), TextSpan("says “\(stated.text)”"),
        TextSpan(response(to: stated)),
      ],
      indent: 2, hanging: 4, maximum: max(limits.textLines, 2))
  }

  private func response(to stated: StatedVerdict) -> String {
    switch stated.kind {
    case .liveness: return "This check covers safety only."
    case .invariant, .other:
      return report.verdict == .violates ? "" : "This check found no safety violation that explains it."
    }
  }

  /// Writes what was read and how much could be checked.
  package func writeSummary(to page: inout TextPage) {
    guard !context.isLogWithoutEvents(report) else {
      let scope =
        report.isGuess
        ? "No mapping describes this log, so only its errors were read."
        : "To check safety, add lines back to a start or an election."
      return page.flow([TextSpan(reading), TextSpan(scope)])
    }
    guard !report.isGuess else { return page.flow([TextSpan(reading), TextSpan(testResults)]) }
    let names = sentences.identities(of: report.servers)
    if limits.showsIdentities, !names.isEmpty {
      page.flow([TextSpan("Servers:", .heading)] + names, hanging: 2, maximum: 2)
    }
    page.flow(
      [TextSpan(reading), TextSpan(incident == nil ? replay : ""), TextSpan(properties)],
      maximum: max(limits.textLines, 3))
    // An operator cannot change what a released program logs.
    guard report.verdict == .inconclusive, report.reservation == nil, !context.isFromLogs,
      let wish = LoggingWish.all(in: report.properties).first
    else {
      return
    }
    page.paragraph("To check more, log \(wish.fact).", maximum: 2)
  }

  private var reading: String {
    let inputs = context.inputs
    // The checker also counts the lines about a whole process as a group.
    let groupCount = self.groups.isEmpty ? report.groups : self.groups.count
    let groups = groupCount > 1 ? ", \(Numerals.count(groupCount, "group"))" : ""
    let events = Numerals.count(report.events, "event") + groups
    guard let first = inputs.first else { return "Read \(events)." }
    let isOneKind = inputs.allSatisfy { $0.format == first.format } && LogMappings.isBuiltIn(first.format)
    let files = Numerals.count(inputs.count, isOneKind ? "\(first.format) log" : "file")
    let source = inputs.count == 1 ? shortName(first) : files
    return "Read \(source) (\(Numerals.count(context.tally.lines, "line")), \(events))."
  }

  /// The sentence on how much was replayed against Raft's rules; empty if there was no replay.
  private var replay: String {
    guard let conformance = report.conformance, conformance.replayedEvents > 0 || report.properties.isEmpty
    else {
      return ""
    }
    let events = Numerals.count(conformance.replayedEvents, "event")
    if conformance.checkedMessages > 0, conformance.refutationCount < 2 {
      return "Checked the messages against Raft's rules."
    }
    if conformance.refutationCount > 1 {
      return "Replayed \(events), of which \(Numerals.grouped(conformance.refutationCount)) break a rule."
    }
    guard conformance.facts > 0 else { return "No event had enough detail for the replay." }
    if let partial = conformance.partial, conformance.isPartial {
      // The shorter wording leaves more of the screen to the proof of the violation.
      if report.verdict == .violates { return "Replayed \(sentences.subject(of: partial))." }
      return "Replayed \(sentences.scope(of: partial, ofLogs: context.isFromLogs))."
    }
    if conformance.partial != nil {
      let complete = Numerals.grouped(conformance.completeEvents)
      return "Replayed \(events), \(complete) of them against all of Raft's rules."
    }
    return conformance.status == .inconclusive
      ? "The replay was inconclusive." : "Replayed \(events) against Raft's rules."
  }

  private var properties: String {
    var parts: [String] = []
    func add(_ count: Int, _ one: String, _ many: String) {
      guard count > 0 else { return }
      let subject = parts.isEmpty ? Numerals.count(count, "property", "properties") : Numerals.grouped(count)
      parts.append("\(subject) \(count == 1 ? one : many)")
    }
    add(report.count(.violated), "is violated", "are violated")
    add(report.count(.held), "holds", "hold")
    add(report.count(.notObservable), "is not observable", "are not observable")
    let undecided = report.verdict == .inconclusive ? nil : report.properties.first { $0.gaveUp != nil }
    let limit = undecided.map { " \($0.name.rawValue) was not decided: \($0.whyUndecided)." } ?? ""
    return parts.isEmpty ? "" : Numerals.list(parts, "and") + " (--details)." + limit
  }

  /// Writes the most useful next command.
  func writeNext(to page: inout TextPage) {
    let command = whole.commandAfterGuess ?? nextCommand
    page.next { width in
      let wrapped = command.lines(width: width, fileMaximum: whole.options.fileMaximum)
      let fits = wrapped.count == 1 || limits.wrapsCommand && wrapped.count == 2
      return fits ? wrapped : command.lines(width: width, fileMaximum: 0)
    }
  }

  /// More events than this are easier to understand after minimization.
  private static let drawableEvents = 40

  private var nextCommand: ShellCommand {
    let files = context.inputs.map(\.file)
    func run(_ words: [String]) -> ShellCommand? {
      // Standard input cannot be read again.
      guard !files.isEmpty, !files.contains(where: InputPath.isFromStandardInput) else { return nil }
      return ShellCommand(["raft-trace"] + words, options: context.readingOptions, files: files)
    }
    let areLogs = context.isFromLogs
    if case .separateRuns? = report.reservation, let each = run(["check", "--each"]) { return each }
    guard report.verdict != .violates else {
      let isSmall = areLogs || report.events <= Self.drawableEvents
      return run(isSmall ? ["view"] : ["minimize", "-o", "small.ndjson"])
        ?? .explain(ReportedViolation.all(in: report).first?.rule ?? ConformanceDescription.name)
    }
    if incident != nil || context.isLogWithoutEvents(report) {
      return run(["check", "--details"]) ?? .explain(incident?.cause?.name ?? "guess")
    }
    if let warning = diagnosis.notableWarnings.first { return .explain(warning.kind.name) }
    if let deviation = report.deviations.first { return .explain(deviation.rule.name) }
    return run(areLogs ? ["stats"] : ["view"])
      ?? ShellCommand(["raft-trace", "explain"])
  }
}
