import RaftTraceChecker
import TraceFormat

/// Writes who was leader in which term and why the leader changed, with remarks on outages and restarts.
struct LeaderTable {
  private static let reasonWidthMinimum = 24
  /// A shorter time without a leader is not worth a remark, in nanoseconds.
  private static let outageMinimum: Int64 = 100_000_000
  private static let restartMaximum = 2

  let group: StatisticsReport.Group
  let words: StatisticsSentences
  let rows: EventRows
  let room: ScreenRoom

  /// Whether the logs show any leader.
  var hasLeaders: Bool {
    !group.leaders.isEmpty || !findings(.noLeader, [.ledBefore, .unnamedLeader]).isEmpty
  }

  /// Writes the leaders, except for those without a known term whose findings a warning has shown.
  func writeLeaders(besides shownFindings: [Finding], to page: inout TextPage) {
    var date: String?
    let unnumbered = findings(.noLeader, [.ledBefore, .unnamedLeader]).filter { !shownFindings.contains($0) }
    let shownUnnumbered = unnumbered.suffix(group.leaders.isEmpty ? room.leaders : room.leaders / 3)
    rows.write(
      shownUnnumbered.map { EventRows.Row(position: $0.line, text: [TextSpan(words.sentence($0))]) },
      maximum: room.findingLines, date: &date, to: &page)
    let shown = chosen
    if !shown.isEmpty { writeTable(shown, to: &page) }
    let hidden = group.leaders.count - shown.count + unnumbered.count - shownUnnumbered.count
    if hidden > 0 {
      page.flow([TextSpan("and \(Numerals.count(hidden, "more leader")) (--details)")], indent: 2)
    }
  }

  /// Writes the longest outage, how the last leader ended, and the restarts.
  ///
  /// - Parameter withRestarts: false if the caller lists the restarts itself.
  func writeNotes(withRestarts: Bool, to page: inout TextPage) {
    guard room.notes > 0 else { return }
    let notes = [outage] + (withRestarts ? restarts : []) + [ending, skew]
    for note in notes.compactMap({ $0 }).prefix(room.notes) {
      page.flow(note, hanging: 2, maximum: room.textLines)
    }
  }

  private func findings(_ question: StatisticsQuestion, _ kinds: [FindingKind]) -> [Finding] {
    let all = group.answer(question)?.findings ?? []
    return all.indices.filter { kinds.contains(all[$0].kind) }.map { all[$0] }
  }

  /// The rows that fit: unplanned changes before planned ones, and recent ones first.
  private var chosen: [ElectedLeader] {
    let all = group.leaders
    guard all.count > room.leaders else { return all }
    func isUnplanned(_ i: Int) -> Bool {
      switch all[i].change?.reason {
      case .transfer, .stopped, .removal: false
      default: all[i].change?.kind != nil
      }
    }
    let unplanned = Array(all.indices.reversed().lazy.filter(isUnplanned).prefix(room.leaders))
    let planned = all.indices.reversed().lazy.filter { !isUnplanned($0) }.prefix(
      room.leaders - unplanned.count)
    return (unplanned + planned).sorted().map { all[$0] }
  }

  private func writeTable(_ leaders: [ElectedLeader], to page: inout TextPage) {
    let clock = rows.clock
    var date = leaders.lazy.compactMap { $0.elected.time.flatMap(clock.date) }.first
    let hasTimes = leaders.contains { $0.elected.time != nil }
    let header = [hasTimes ? date ?? "time" : "", "term", "leader"]
    let cells = leaders.map { [$0.elected.time.map(clock.time) ?? "", "\($0.term)", words.name($0.leader)] }
    let widths = (0..<3).map { i in ([header] + cells).map { $0[i].count }.max() ?? 0 }
    func label(_ cells: [String]) -> String {
      let time = hasTimes ? cells[0].padded(to: widths[0] + 2) : ""
      return "  " + time + "".padded(to: widths[1] - cells[1].count) + cells[1] + "  " + cells[2]
    }
    let natural = 2 + (hasTimes ? widths[0] + 2 : 0) + widths[1] + 2 + widths[2] + 2
    let column = natural + Self.reasonWidthMinimum <= page.width ? natural : 4
    let reasons = leaders.map(words.why)
    let placeWidth = leaders.map { rows.place($0.elected).text.count }.max() ?? 0
    let placeColumn = min(page.width - placeWidth, column + (reasons.map(\.count).max() ?? 0) + 2)
    let hasPlaceColumn =
      placeColumn - 2 - column >= Self.reasonWidthMinimum
      || reasons.allSatisfy { column + $0.count + 2 <= placeColumn }
    page.row(
      [TextSpan(label(header), .remark)], column: column, column == natural ? [TextSpan("why", .remark)] : [])
    for (i, row) in leaders.enumerated() {
      if let day = row.elected.time.flatMap(clock.date), day != date {
        page.flow([TextSpan(day, .remark)], indent: 2)
        date = day
      }
      page.row(
        [TextSpan(label(cells[i]))], column: column, [TextSpan(reasons[i])], tail: rows.place(row.elected),
        tailColumn: hasPlaceColumn ? placeColumn : nil)
    }
  }

  private var outage: [TextSpan]? {
    // The rows are large and this runs for each attempt at a layout, so it works with their indices.
    let all = group.leaders
    let gaps = all.indices.filter { all[$0].change?.kind != nil && all[$0].rivals.isEmpty }
    func length(_ i: Int) -> Int64 {
      all[i].gap.duration?.upper.value ?? all[i].gap.estimate ?? all[i].gap.duration?.lower.value ?? 0
    }
    guard let longest = gaps.max(by: { length($0) < length($1) }), let term = all[longest].gap.term,
      length(longest) >= Self.outageMinimum, let text = words.length(ofGap: all[longest].gap, isBrief: true)
    else { return nil }
    let isLongest = gaps.count > 1 && gaps.allSatisfy { all[$0].gap.duration?.upper.isKnown == true }
    let sentence =
      isLongest
      ? "The longest time without a leader was \(text), before term \(term)."
      : "The time without a leader before term \(term) was \(text)."
    return [TextSpan(sentence)]
  }

  private var restarts: [[TextSpan]?] {
    let answer = group.answer(.restarts)?.findings ?? []
    let all = answer.indices.filter { answer[$0].kind == .restarted }
    guard all.count > Self.restartMaximum, room.notes != .max else {
      return all.map { answer[$0] }.map { restart in
        guard let line = restart.line, let server = restart.server else { return nil }
        return [TextSpan("\(words.name(server)) restarted\(at(line))\(words.recovered(restart)).")] + [
          rows.place(line)
        ]
      }
    }
    let servers = all.compactMap { answer[$0].server }.uniqued
    let last = all.compactMap { answer[$0].line }.max {
      $0.time?.nanoseconds ?? 0 < $1.time?.nanoseconds ?? 0
    }
    let when = last?.time.map { ", the last at \(rows.clock.time($0))" } ?? ""
    return [
      [TextSpan("There were \(Numerals.grouped(all.count)) restarts of \(words.names(servers))\(when).")]
    ]
  }

  private var ending: [TextSpan]? {
    guard let end = findings(.noLeader, [.noLeaderSince]).first, end.others.isEmpty, let line = end.line
    else {
      return nil
    }
    // The line that shows a crash is that of the next start, so its time is not the time of the crash.
    let when = end.reason == .died || end.reason == .panicked ? "" : at(line)
    return [
      TextSpan("The last leader, \(words.server(end)), \(words.ending(end.reason))\(when)."),
      rows.place(line),
    ]
  }

  private var skew: [TextSpan]? {
    findings(.clock, [.clockOffset]).first.map { [TextSpan(words.sentence($0))] }
  }

  private func at(_ line: SourcePosition) -> String { line.time.map { " at \(rows.clock.time($0))" } ?? "" }
}
