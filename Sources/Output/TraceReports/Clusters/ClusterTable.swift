import RaftTraceChecker
import TraceFormat

/// The verdicts of many clusters as one table, which fits on one screen unless details are asked for.
package struct ClusterTable {
  private let rows: [ClusterRow]
  private let options: TextOptions
  private let checkOptions: [String]
  /// The folder that holds all clusters, with its slash; the heading names it instead of each row.
  private let folder: String

  /// The exit status of a check that conforms, but has not decided all that `--strict` demands.
  private static let undecidedStatus = 2

  /// - Parameters:
  ///   - rows: worst first; at least one.
  ///   - checkOptions: the options with which a check of one cluster gives the same verdict.
  package init(_ rows: [ClusterRow], checkOptions: [String], options: TextOptions) {
    self.rows = rows
    self.checkOptions = checkOptions
    self.options = options
    var folder = rows.count > 1 ? rows[0].name[...] : ""
    for row in rows {
      while !folder.isEmpty, folder.last != "/" || !row.name.dropLast().hasPrefix(folder) {
        folder.removeLast()
      }
    }
    self.folder = String(folder)
  }

  /// What a row stands for; a file that could not be read has no kind.
  private var noun: String {
    rows.contains(where: \.isModel) && rows.allSatisfy { $0.isModel || $0.standing == .error }
      ? "behavior" : "cluster"
  }

  package var text: String {
    if options.isDetailed { return page(rowCount: rows.count, linesPerRow: .max).text(options.colour) }
    let count = min(rows.count, options.heightMaximum)
    let layouts = [(count, 3), (count, 2)] + (1...count).reversed().map { ($0, 1) }
    let pages = layouts.lazy.map { page(rowCount: $0, linesPerRow: $1) }
    let fitting = pages.first { $0.height <= options.heightMaximum }
    return (fitting ?? page(rowCount: 1, linesPerRow: 1)).text(options.colour)
  }

  private func page(rowCount: Int, linesPerRow: Int) -> TextPage {
    var page = TextPage(width: options.width)
    writeCounts(to: &page)
    // `Standing` sorts the worst first, so this means that all clusters conform.
    if let first = rows.first, first.standing >= .warned, first.exitStatus == Self.undecidedStatus {
      page.paragraph("The command fails because of --strict: not all properties are observable.", indent: 2)
    }
    let summary = RuleSummary(rows: rows, folder: folder, isDetailed: options.isDetailed)
    if rows.count > options.heightMaximum / 2 {
      writeFindingCounts(of: summary.isShown ? rows.filter(\.brokenRules.isEmpty) : rows, to: &page)
    }
    page.blank()
    if summary.isShown { summary.write(to: &page) }
    write(rows.prefix(rowCount), linesPerRow: linesPerRow, to: &page)
    if rowCount < rows.count {
      page.paragraph("and \(Numerals.grouped(rows.count - rowCount)) more (--details lists all)", indent: 2)
    }
    writeNext(to: &page)
    return page
  }

  /// How many clusters ended in each way.
  package static func counts(of rows: [ClusterRow]) -> String {
    ClusterRow.Standing.allCases.compactMap { standing -> String? in
      let count = rows.count { $0.standing == standing }
      return count == 0 ? nil : "\(Numerals.grouped(count)) \(standing.predicate(isPlural: count > 1))"
    }.joined(separator: ", ")
  }

  private func writeCounts(to page: inout TextPage) {
    let worst = rows.min {
      ($0.standing, $0.word.tone == .held ? 1 : 0) < ($1.standing, $1.word.tone == .held ? 1 : 0)
    }
    let place = VisibleText.keepingEnd(of: VisibleText.escaped(folder), width: options.width / 2)
    let total = Numerals.count(rows.count, noun) + (folder.isEmpty ? "" : " in \(place)")
    page.flow(
      [worst?.word ?? TextSpan("CONFORMS"), TextSpan("– \(total): " + Self.counts(of: rows))], hanging: 4)
  }

  /// Counts the clusters by finding, which shows whether a flaky test fails in one way or in several.
  private func writeFindingCounts(of rows: [ClusterRow], to page: inout TextPage) {
    let names = rows.compactMap(\.findingName)
    let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
    let list = names.uniqued.map { "\($0) (\(Numerals.grouped(counts[$0] ?? 0)))" }
    guard !list.isEmpty else { return }
    page.paragraph(
      "Findings: " + list.joined(separator: ", "), indent: 2, hanging: 4,
      maximum: options.isDetailed ? .max : 2)
  }

  private func write(_ shown: ArraySlice<ClusterRow>, linesPerRow: Int, to page: inout TextPage) {
    let limit = options.width * 3 / 8
    let names = shown.map { VisibleText.name(String($0.name.dropFirst(folder.count))) }.map {
      options.isDetailed ? $0 : VisibleText.keepingEnd(of: $0, width: limit)
    }
    let events = shown.map { $0.events.map(Numerals.grouped) ?? "–" }
    let verdictWidth = shown.map(\.word.text.count).reduce("verdict".count, max)
    let nameWidth = names.map(\.count).filter { $0 <= limit }.reduce(noun.count, max)
    let eventsWidth = events.map(\.count).reduce("events".count, max)
    let column = min(2 + verdictWidth + 2 + nameWidth + 2 + eventsWidth + 2, options.width - 16)
    func cells(_ verdict: TextSpan, _ name: String, _ events: String, _ tone: TextTone) -> [TextSpan] {
      [
        TextSpan("  "), verdict, LineFiller.margin(verdictWidth - verdict.text.count + 2),
        TextSpan(name, tone == .plain ? .location : tone),
        LineFiller.margin(max(nameWidth - name.count, 0) + 2 + eventsWidth - events.count),
        TextSpan(events, tone),
      ]
    }
    page.row(
      cells(TextSpan("verdict", .heading), noun, "events", .heading), column: column,
      [TextSpan("finding", .heading)])
    for (row, (name, count)) in zip(shown, zip(names, events)) {
      let tone: TextTone =
        row.state == .outage
        ? .violated : row.standing == .violates || row.state == .noFault ? .heading : .undecided
      let finding = row.label.map { [TextSpan($0 + ":", tone)] } ?? []
      page.row(
        cells(row.word, name, count, .plain), column: column, finding + [TextSpan(row.summary)],
        maximum: linesPerRow)
    }
  }

  /// The command that shows the worst cluster; it is never cut, because it is meant to be pasted.
  private func writeNext(to page: inout TextPage) {
    guard let worst = rows.first, worst.standing != .conforms || worst.exitStatus != 0, worst.name != "-"
    else {
      return
    }
    let command = ShellCommand(
      ["raft-trace", "check"], options: checkOptions,
      files: [worst.name, worst.testerOutput].compactMap(\.self))
    page.blank()
    page.row([TextSpan("Next: ", .heading), TextSpan(command.line)], column: 0, [])
  }
}

extension ClusterRow.Standing {
  fileprivate func predicate(isPlural: Bool) -> String {
    switch self {
    case .violates: isPlural ? "violate Raft" : "violates Raft"
    case .error: "could not be read"
    case .inconclusive: isPlural ? "are inconclusive" : "is inconclusive"
    case .warned: isPlural ? "conform with warnings" : "conforms with warnings"
    case .conforms: isPlural ? "conform" : "conforms"
    }
  }
}
