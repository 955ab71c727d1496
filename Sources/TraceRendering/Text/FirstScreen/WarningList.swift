import RaftTraceChecker
import TraceFormat

/// Writes warnings, each with its evidence and its usual cause.
struct WarningList {
  let words: StatisticsSentences
  let rows: EventRows
  let room: ScreenRoom
  /// Whether a warning names its group.
  let namesGroups: Bool

  /// The findings that `write` shows.
  func shownFindings(of warnings: [ClusterWarning]) -> [Finding] {
    chosen(warnings).flatMap { $0.findings.prefix(room.findings) }
  }

  func write(_ warnings: [ClusterWarning], to page: inout TextPage) {
    let shown = chosen(warnings)
    var date: String?
    for (i, warning) in shown.enumerated() {
      let others = room.groups == .max ? 0 : warnings.count { $0.name == warning.name } - 1
      let isNamed = namesGroups && warning.group != TraceSymbols.defaultGroup && warning.name != .testFailed
      let more = others > 0 ? " and \(Numerals.grouped(others)) more" : ""
      let group = isNamed ? "(group \(words.sentences.name(warning.group))\(more))" : ""
      page.flow(
        [
          TextSpan("warning:", .undecided), TextSpan(words.title(warning)), TextSpan(group),
          TextSpan("[\(warning.name.rawValue)]", .remark),
        ], hanging: 4, maximum: max(room.textLines, 2))
      let findings = warning.findings.prefix(room.findings).map { finding in
        EventRows.Row(
          position: finding.line, text: [TextSpan(words.sentence(finding))] + furtherLines(finding))
      }
      rows.write(findings, maximum: room.findingLines, date: &date, to: &page)
      if i < room.explainedWarnings, warning.name != .testFailed, warning.findings[0].contradiction.isEmpty {
        page.flow([TextSpan(WarningWords(warning.name).causes)], indent: 2)
      }
    }
    writeNames(
      of: warnings.filter { warning in !shown.contains { $0.name == warning.name } }, "More warnings:",
      to: &page)
  }

  /// Lists warnings by name only.
  func writeNames(of warnings: [ClusterWarning], _ label: String, to page: inout TextPage) {
    guard !warnings.isEmpty else { return }
    let names = warnings.map(\.name.rawValue).uniqued.joined(separator: ", ")
    page.flow([TextSpan(label, .undecided), TextSpan(names + " (--details)")], hanging: 2, maximum: 2)
  }

  /// One screen shows each name once, for the first group that has it.
  private func chosen(_ warnings: [ClusterWarning]) -> [ClusterWarning] {
    guard room.groups != .max else { return warnings }
    var seen: Set<WarningName> = []
    return Array(
      warnings.filter { seen.insert($0.name).inserted || $0.name == .testFailed }.prefix(room.warnings))
  }

  /// The other lines of a finding, where all are wanted or they are as important as the first.
  private func furtherLines(_ finding: Finding) -> [TextSpan] {
    let isNeeded =
      room.findings == .max || finding.kind == .possibleRivals || finding.kind == .entriesAbandoned
      || !finding.contradiction.isEmpty
    let lines = finding.evidence.filter { $0 != finding.line }
    return isNeeded && !lines.isEmpty ? [TextSpan("See also")] + lines.map(rows.place) : []
  }
}

extension Finding {
  /// The line that a report shows with the finding.
  ///
  /// Only the next start shows a crash, and that may be much later, so the successor's election stands for it.
  var line: SourcePosition? {
    kind == .deposed && reason != .died && reason != .panicked ? evidence.first : linesThatDate.first
  }
}
