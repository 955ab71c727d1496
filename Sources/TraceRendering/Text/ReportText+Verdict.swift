import RaftTraceChecker
import TraceFormat

extension ReportText {
  /// Says that nothing was found, and how far that reaches.
  func writeConformity(to page: inout TextPage) {
    let cut = context.unfinishedCount
    let extent = cut > 0 ? "in the part that was read " : ""
    page.flow(
      [TextSpan("CONFORMS", .held), TextSpan("\(extent)– nothing in the trace contradicts \(scope)")],
      hanging: 4)
    if report.count(.notObservable) > 0 {
      page.flow(
        [TextSpan("Some properties could not be checked. They are listed below as not observable.")],
        indent: 2)
    }
    if context.tally.badLines > 0 {
      let lines = Numerals.count(context.tally.badLines, "line")
      page.flow([TextSpan("The check omits \(lines) that could not be parsed.")], indent: 2)
    }
    if cut > 0 {
      let files = Numerals.count(cut, "file")
      page.flow([TextSpan("Reading stopped early in \(files). The rest was not checked.")], indent: 2)
    }
    page.blank()
  }

  /// What was judged.
  private var scope: String {
    let count = report.properties.count
    guard report.isRestricted, count > 0 else { return "Raft" }
    let chosen = count == 1 ? "the chosen property" : "the \(count) chosen properties"
    return chosen + (report.conformance == nil ? "" : " or Raft's rules")
  }

  /// Says that nothing could be decided, and what would have to be logged for that.
  func writeIndecision(to page: inout TextPage) {
    let reason =
      report.layers.contains(.facts) || report.reservation != nil
      ? "– \(report.reasonForGivingUp ?? "the trace has too little information to check any property")"
      : "– the trace has too little information to replay it against Raft's rules"
    page.flow([TextSpan("INCONCLUSIVE", .undecided), TextSpan(reason)], hanging: 4)
    if let reservation = report.reservation {
      page.flow([TextSpan(reservation.explanation(name: ReadingError.escape))], indent: 2)
    } else if report.events == 0 {
      page.flow([TextSpan(absence)], indent: 2)
    } else {
      writeWishes(to: &page)
    }
    page.blank()
  }

  /// Why there is no event: the format is in doubt only where its reader had nothing to object to.
  private var absence: String {
    let badLines = context.tally.badLines
    if badLines == 0, Set(context.inputs.map(\.format)) == ["tlc"] {
      return
        "TLC printed no behavior. It prints one only for an error, such as a violated invariant. To get one, add an invariant that is deliberately false."
    }
    if badLines == 0 { return "No line was recognized as a Raft event. Check the format and the log level." }
    let stopped = context.inputs.contains { !$0.wasReadToEnd }
    let lines = Numerals.count(badLines, "line")
    return stopped
      ? "Reading stopped before the first event." : "No event was found, and \(lines) could not be parsed."
  }

  private func writeWishes(to page: inout TextPage) {
    let wishes = LoggingWish.all(in: report.properties).prefix(options.wishMaximum)
    guard !wishes.isEmpty else { return }
    page.blank()
    page.flow([TextSpan("To check more properties, log", .heading)])
    for wish in wishes {
      let properties = wish.properties.map(\.rawValue)
      page.flow(
        [TextSpan(wish.fact), TextSpan("– for \(Numerals.list(properties, "and"))", .remark)],
        indent: 2, hanging: 6)
    }
  }
}
