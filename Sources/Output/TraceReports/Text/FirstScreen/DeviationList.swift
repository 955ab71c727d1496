import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes deviations as warnings, each with its first lines and the reason why it is no violation.
struct DeviationList {
  let deviations: [DeviationSentences]
  let rows: EventRows
  let limits: ScreenLimits

  /// Writes as many deviations as a limit allows, and the names of the others.
  func write(atMost limit: Int, to page: inout TextPage) {
    var date: String?
    for (i, words) in deviations.prefix(limit).enumerated() {
      page.flow(
        [TextSpan("warning:", .undecided), TextSpan(words.title), TextSpan("[\(words.name)]", .remark)],
        hanging: 4, maximum: max(limits.textLines, 3))
      let lines = words.deviation.lines.prefix(limits.findings)
      rows.write(lines.map { row($0, words) }, maximum: limits.findingLines, date: &date, to: &page)
      if let remainder = words.remainder(after: lines.count), limits.findings > 1 {
        page.paragraph(remainder, indent: 2)
      }
      let remarks = [i < limits.explainedWarnings ? words.reason : nil, words.advice].compactMap { $0 }
      if !remarks.isEmpty { page.flow(remarks.map { TextSpan($0) }, indent: 2) }
    }
    let names = deviations.dropFirst(limit).map(\.name).uniqued.joined(separator: ", ")
    guard !names.isEmpty else { return }
    page.flow(
      [
        TextSpan(limit > 0 ? "More deviations:" : "Deviations:", .undecided),
        TextSpan(names + " (--details)"),
      ],
      hanging: 2, maximum: 2)
  }

  private func row(_ line: Finding, _ words: DeviationSentences) -> EventRows.Row {
    let causes = limits.findings == .max ? line.causes.map(\.position).uniqued : []
    let more = causes.isEmpty ? [] : [TextSpan("See also")] + causes.map(rows.place)
    return EventRows.Row(position: line.position, text: [TextSpan(words.sentence(line) + ".")] + more)
  }
}
