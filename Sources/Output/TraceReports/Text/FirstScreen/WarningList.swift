import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes warnings, each with its evidence and its usual cause.
struct WarningList {
  let words: StatisticsSentences
  let rows: EventRows
  let limits: ScreenLimits
  let namesGroups: Bool
  /// Whether each warning has its name in brackets.
  var showsNames = true

  private var isTest: Bool { words.recording.kind == .test }

  /// The findings that `write` shows.
  func shownFacts(of warnings: [ClusterWarning]) -> [any Fact] {
    chosen(warnings).flatMap { $0.facts.prefix(limits.findings) }
  }

  /// - Parameter withRemedy: whether the first warning is followed by what to do.
  func write(_ warnings: [ClusterWarning], withRemedy: Bool = false, to page: inout TextPage) {
    let shown = chosen(warnings)
    var date: String?
    for (i, warning) in shown.enumerated() {
      let others = limits.groups == .max ? 0 : warnings.count { $0.kind == warning.kind } - 1
      let isNamed =
        namesGroups && !words.sentences.symbols.isUnnamed(warning.group) && warning.kind != .testFailed
      let more = others > 0 ? " and \(Numerals.grouped(others)) more" : ""
      let lifetimes = words.recording.lifetimes
      let former = lifetimes.isReplaced(warning.group) ? lifetimes.number(of: warning.group) : nil
      let group =
        isNamed
        ? "(group \(words.sentences.name(words.sentences.symbols.source(of: warning.group)))\(more))"
        : former.map { "(lifetime \($0))" } ?? ""
      page.flow(
        [
          TextSpan("warning:", .undecided), TextSpan(words.title(warning)), TextSpan(group),
          TextSpan(showsNames ? "[\(warning.kind.name)]" : "", .remark),
        ], hanging: 4, maximum: max(limits.textLines, 2))
      let findings = warning.facts.prefix(max(limits.findings, warning.essentialFactCount)).map { finding in
        EventRows.Row(
          position: finding.mainLine, text: [TextSpan(words.sentence(finding))] + furtherLines(finding))
      }
      rows.write(
        findings, maximum: warning.stallRank == 0 ? .max : limits.findingLines, date: &date, to: &page
      )
      if let step = warning.missingStep {
        guard warning.stallRank == 0 || i < limits.explainedWarnings else { continue }
        page.paragraph("Rule: \(step.rule).", indent: 2)
        page.flow([TextSpan("To fix it:", .heading), TextSpan(step.hint)], indent: 2)
        continue
      }
      if i < limits.explainedWarnings, warning.kind != .testFailed {
        page.paragraph(warning.kind.background(isTest: isTest), indent: 2)
      }
      if i == 0, withRemedy, limits.notes > 0, warning.kind.category != .failedTest {
        page.flow(
          [TextSpan("To fix it:", .heading), TextSpan(warning.advice(isTest: isTest))], indent: 2, maximum: 3)
      }
    }
    writeNames(
      of: warnings.filter { warning in !shown.contains { $0.kind == warning.kind } }, "More warnings:",
      to: &page)
  }

  func writeNames(of warnings: [ClusterWarning], _ label: String, to page: inout TextPage) {
    guard !warnings.isEmpty else { return }
    let names = warnings.map(\.kind.name).uniqued.joined(separator: ", ")
    page.flow([TextSpan(label, .undecided), TextSpan(names + " (--details)")], hanging: 2, maximum: 2)
  }

  /// The warnings that fit: the first of each kind and each failed test, or all of them with `--details`.
  func chosen(_ warnings: [ClusterWarning]) -> [ClusterWarning] {
    guard limits.groups != .max else { return warnings }
    var seen: Set<WarningKind> = []
    let current = warnings.filter {
      $0.kind.category == .guaranteesSuspended || !words.recording.lifetimes.isReplaced($0.group)
    }
    // The first missing step is in the headline.
    return current.filter { seen.insert($0.kind).inserted || $0.kind == .testFailed }.enumerated()
      .filter { $0.offset < limits.warnings || $0.element.stallRank == 0 }.map(\.element)
  }

  /// References to a finding's other lines, with `--details` or if the finding needs all of its lines.
  func furtherLines(_ fact: any Fact) -> [TextSpan] {
    let lines = fact.lines.filter { $0 != fact.mainLine }
    let isNeeded = limits.findings == .max || fact.needsAllLines
    return isNeeded && !lines.isEmpty ? [TextSpan("See also")] + lines.map(rows.place) : []
  }
}
