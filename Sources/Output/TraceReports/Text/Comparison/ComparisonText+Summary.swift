import RaftTraceChecker
import TraceFormat
import TraceWording

extension ComparisonText {
  /// Writes what was and was not compared.
  package func writeSummary(to page: inout TextPage) {
    writeLeftOut(to: &page)
    writeFields(to: &page)
    for side in ComparedSide.allCases where report.eventsWithoutRoom[side] > 0 {
      page.paragraph(
        "\(side.rawValue) is too long: its last \(Numerals.count(report.eventsWithoutRoom[side], "event")) "
          + "could not be compared", hanging: 2)
    }
    if report.isPairedByOrder {
      page.paragraph(
        "The traces have no server name in common, so servers were paired in name order", hanging: 2)
    }
    for side in ComparedSide.allCases {
      page.flow([TextSpan("\(side.rawValue) =", .heading), TextSpan(inputs(of: side))], hanging: 4)
    }
  }

  private func inputs(of side: ComparedSide) -> String {
    let inputs = words.context.sides[side].inputs
    let maximum = options.isDetailed ? inputs.count : 3
    let names = inputs.prefix(maximum).map { VisibleText.name($0.file) }
    let more = inputs.count > maximum ? [Numerals.count(inputs.count - maximum, "more file")] : []
    let formats = inputs.map(\.format).uniqued
    return (names + more).joined(separator: ", ")
      + ": \(formats.joined(separator: ", ")), \(Numerals.count(report.eventCount[side], "event"))"
  }

  /// Writes the kinds of events that were not compared, summed over all servers.
  private func writeLeftOut(to page: inout TextPage) {
    for (reason, words) in [
      (ComparisonReport.LeftOut.Reason.onlyOneSide, "Not compared, because only one trace records them:"),
      (.shownByStates, "Compared by their results, because the other trace records states instead:"),
      (.ignored, "Ignored with --ignore:"),
    ] {
      let all = report.leftOut.filter { $0.reason == reason }
      guard !all.isEmpty else { continue }
      let parts = EventName.allCases.compactMap { name -> String? in
        let own = all.filter { $0.event == name }
        let count = own.reduce(Sides(a: 0, b: 0)) { Sides(a: $0.a + $1.count.a, b: $0.b + $1.count.b) }
        return own.isEmpty
          ? nil : "\(name.rawValue) (A \(Numerals.grouped(count.a)), B \(Numerals.grouped(count.b)))"
      }
      page.paragraph("\(words) \(parts.joined(separator: ", "))", hanging: 2)
    }
  }

  private func writeFields(to page: inout TextPage) {
    for (fields, words) in [
      (report.ignoredFields, "Fields ignored with --ignore:"),
      (report.partlyComparedFields, "Compared only in the events in which both traces record them:"),
    ] where !fields.isEmpty {
      page.paragraph("\(words) \(fields.joined(separator: ", "))", hanging: 2)
    }
    for side in ComparedSide.allCases where !report.ownFields[side].isEmpty {
      page.paragraph(
        "Only \(side.rawValue) records the field\(report.ownFields[side].count == 1 ? "" : "s") "
          + Numerals.list(report.ownFields[side], "and"), hanging: 2)
    }
    for side in ComparedSide.allCases where !report.ownEvents[side].isEmpty {
      let names = Numerals.list(report.ownEvents[side].map(\.rawValue), "and")
      page.paragraph(
        "Only \(side.rawValue) records \(names). If \(side.other.rawValue) cannot record such events, add --kinds shared",
        hanging: 2)
    }
    if report.payloadsAreShown, !report.payloadsAreCompared {
      page.paragraph("Payloads were not compared (use --payloads always to compare them)", hanging: 2)
    }
  }
}
