package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The text report of a comparison: where two traces first differ, how, and how they continue.
package struct ComparisonText {
  let report: ComparisonReport
  @Indirect private(set) var words: ComparisonWords
  let options: TextOptions

  /// The most servers that are listed individually, unless details are requested.
  static let serverMaximum = 9

  package init(
    _ report: ComparisonReport, context: ComparisonContext, options: TextOptions = TextOptions()
  ) {
    self.report = report
    self.words = ComparisonWords(context)
    self.options = options
  }

  /// The whole text; every line ends with a newline.
  package var text: String {
    var page = TextPage(width: options.width)
    switch report.verdict {
    case .same: writeSame(to: &page)
    case .notComparable: writeNotComparable(to: &page)
    case .differ: writeFirst(to: &page)
    }
    page.blank()
    if report.verdict == .differ { writeServers(to: &page) }
    if options.isDetailed { writeStretches(to: &page) }
    writeSummary(to: &page)
    return page.text(options.colour)
  }

  private func writeSame(to page: inout TextPage) {
    let count = report.servers.count { $0.equalCount > 0 }
    let events = report.servers.reduce(0) { $0 + $1.equalCount }
    let extent =
      isWhole ? "are equal" : "are equal in everything that was compared"
    page.flow(
      [
        TextSpan("SAME", .held),
        TextSpan(
          "– the traces \(extent): \(Numerals.count(events, "event")) from \(Numerals.count(count, "server"))"
        ),
      ], hanging: 2)
  }

  /// Whether everything that either side shows was compared.
  private var isWhole: Bool {
    let omittedFields =
      report.ownFields.a + report.ownFields.b + report.partlyComparedFields + report.ignoredFields
    let omitsEvents = !report.leftOut.isEmpty || report.eventsWithoutRoom != Sides(a: 0, b: 0)
    let omitsPayloads = report.payloadsAreShown && !report.payloadsAreCompared
    return omittedFields.isEmpty && !omitsEvents && !omitsPayloads
  }

  private func writeNotComparable(to page: inout TextPage) {
    page.flow(
      [
        TextSpan("NOTHING TO COMPARE", .undecided), TextSpan("– the traces have no kind of event in common"),
      ],
      hanging: 2)
  }

  private func writeFirst(to page: inout TextPage) {
    guard let number = report.first.first, let divergence = report.servers[number].divergence else { return }
    let server = report.servers[number]
    page.flow(
      [TextSpan("DIFFER", .violated), TextSpan("– first at \(words.name(server))\(time(divergence.time))")],
      hanging: 2)
    write(divergence, of: server, to: &page)
    if report.divergences.count > 1 {
      page.blank()
      writeOrder(to: &page)
    }
  }

  /// The term, as a suffix for a server's name.
  private func time(_ time: LogicalTime) -> String {
    time.term.value.map { ", in term \($0)" } ?? ""
  }

  /// Writes each side's event and the resulting state.
  func write(_ divergence: ServerDivergence, of server: ServerComparison, to page: inout TextPage) {
    for side in ComparedSide.allCases {
      let event = divergence.event[side]
      let place = event.map { words.location($0.position, side) } ?? ""
      let spans = [TextSpan.location(place), TextSpan(words.sentence(event, side, of: server))]
      page.entry(TextSpan(side.rawValue, .heading), column: 5, spans.filter { !$0.text.isEmpty })
    }
    if !divergence.fields.isEmpty {
      let fields = divergence.fields.map { words.text($0) }.joined(separator: "; ")
      page.paragraph("They differ in \(fields)", indent: 2, hanging: 4)
    }
    writeState(divergence, to: &page)
  }

  /// Writes the state of both sides as a table, with the columns that at least one side knows.
  private func writeState(_ divergence: ServerDivergence, to page: inout TextPage) {
    let rows = ComparedSide.allCases.map { side in
      ComparedColumn.allCases.map { words.text($0, divergence.state[side], side) }
    }
    let known = ComparedColumn.allCases.indices.filter { i in rows.contains { $0[i] != nil } }
    guard !known.isEmpty else { return }
    let heading = known.map { i in
      let column = ComparedColumn.allCases[i]
      return column.rawValue + (divergence.differingColumns.contains(column) ? " ≠" : "")
    }
    let cells = rows.map { row in known.map { row[$0] ?? "?" } }
    let widths = heading.indices.map { i in max(heading[i].count, cells.map { $0[i].count }.max() ?? 0) }
    func line(_ label: String, _ texts: [String]) -> String {
      let padded = zip(texts, widths).map { $0.padded(to: $1) }
      let text = ([label] + padded).joined(separator: "  ")
      return String(text.reversed().drop { $0 == " " }.reversed())
    }
    page.blank()
    page.line([TextSpan("  "), TextSpan(line("then", heading), .heading)])
    for (side, row) in zip(ComparedSide.allCases, cells) {
      page.line([TextSpan("  "), TextSpan(line("\(side.rawValue)   ", row))])
    }
  }

  /// Explains why this divergence is reported first, if other servers differ too.
  private func writeOrder(to page: inout TextPage) {
    let names = report.first.map { words.name(report.servers[$0]) }
    let caused = report.divergences.count - names.count
    if names.count > 1 {
      let others = Numerals.list(Array(names.dropFirst().prefix(Self.serverMaximum)), "and")
      page.paragraph(
        "No message shows whether \(others) diverged before or after \(names[0]), which comes first by term and index",
        hanging: 2)
    }
    if caused > 0 {
      let list = report.divergences.filter { report.servers[$0].divergence?.isCaused == true }
        .map { words.name(report.servers[$0]) }
      page.paragraph(
        "Diverged after a message from a server that had already diverged: \(Numerals.list(list, "and"))",
        hanging: 2)
    }
  }
}
