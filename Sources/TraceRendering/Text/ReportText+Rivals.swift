import RaftTraceChecker
import TraceFormat

extension ReportText {
  /// Writes which terms seem to have had several leaders, and why that is no violation yet.
  func writeRivals(to page: inout TextPage) {
    guard !report.rivals.isEmpty else { return }
    let shown = report.rivals.prefix(options.isDetailed ? .max : Self.rivalMaximum)
    page.flow([TextSpan("Warning", .undecided)])
    for rivals in shown {
      let places = rivals.claims.map { TextSpan.location(sentences.location($0.position)) }
      page.flow([TextSpan(sentences.sentence(rivals))] + places, indent: 2, hanging: 4)
    }
    let rest = report.rivals.count - shown.count
    if rest > 0 { page.flow([TextSpan("and \(Numerals.count(rest, "more such term"))")], indent: 2) }
    page.flow([TextSpan(Sentences.consequenceOfRivals)], indent: 2, hanging: 4)
    page.blank()
  }

  private static let rivalMaximum = 3
}

extension Sentences {
  /// Who seems to have led which term.
  func sentence(_ rivals: PossibleRivals) -> String {
    let group = symbols.groups.count > 1 ? " in group \(name(rivals.group))" : ""
    return "\(names(rivals.claims.map(\.leader))) may each have been leader in term \(rivals.term)\(group)"
  }

  /// What would have to be known.
  static let consequenceOfRivals =
    "This violates ElectionSafety, unless lines are missing or the leaders belong to different clusters."
}
