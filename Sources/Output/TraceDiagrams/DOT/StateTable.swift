import RaftTraceChecker
import TraceFormat

/// Draws states as tables with one row per server; all tables of a diagram have the same columns.
struct StateTable {
  private let columns: [StateColumn]
  private let showsLogs: Bool
  private let nameWidth: Int
  private let widths: [Int]
  /// The column of `StateSketch.Server.detail`.
  private let detail: (heading: String, width: Int)?
  private let variants: StateLogs.Variants
  /// The indices that the proof is about, which are shown however narrow the table is.
  private let cited: [LogIndex]

  /// The most that the columns of a log take together: what is left of a third of the page, within limits.
  private var logWidth: Int { min(max(250 - nameWidth - widths.reduce(0, +), 70), 150) }

  /// - Parameter servers: every row of every table that will be drawn.
  init(_ servers: [StateSketch.Server], columns shown: [StateColumn]? = nil, cited: [LogIndex] = []) {
    self.cited = cited
    let details = servers.compactMap(\.detail)
    detail = details.first.map { first in
      (
        first.heading,
        details.map { LabelStyle.bold.width(of: $0.text) + 3 }.reduce(
          LabelStyle.faint.width(of: first.heading), max)
      )
    }
    let informative = shown ?? StateColumn.informative(about: servers)
    let columns = informative.filter { $0 != .log }
    self.columns = columns
    showsLogs = informative.contains(.log)
    variants = StateLogs.Variants(servers.lazy.map(\.log))
    nameWidth = (Set(servers.map(\.name)).map { LabelStyle.bold.width(of: $0) }.max() ?? 0) + 2
    widths = columns.map { column in
      let texts = Set(servers.compactMap { $0.text(column) }).map {
        LabelStyle.bold.width(of: $0) + 3
      }
      return max(texts.max() ?? 0, LabelStyle.faint.width(of: column.heading))
    }
  }

  func label(_ rows: [StateRow]) -> Label {
    var label = Label()
    guard !rows.isEmpty else { return label }
    let detail = rows.contains { $0.server.detail != nil } ? detail : nil
    let log = showsLogs ? fitting(StateLogs(rows, variants: variants, cited: cited).columns) : []
    let headings =
      zip(columns, widths).map { Self.centred($0.heading, .faint, width: $1) }
      + detail.map { Self.centred($0.heading, .faint, width: $0.width) }.asList
    let indexes = log.map {
      Self.centred($0?.heading ?? "…", $0?.isCited == true ? .bold : .faint, width: Self.width(of: $0))
    }
    label.add(spaced: [Label.Cell(width: nameWidth)] + headings + gutter("log") + indexes)
    for (i, row) in rows.enumerated() {
      let name = Label.Cell(text: row.server.name, width: nameWidth, style: .bold)
      let values =
        zip(columns, widths).map { Self.cell($0, of: row, width: $1) }
        + detail.map { Self.detail(of: row, width: $0.width) }.asList
      label.add(spaced: [name] + values + (showsLogs ? logCells(log, of: row, at: i) : []))
    }
    return label
  }

  /// The sentences that explain the signs in these tables.
  func legend(_ tables: [[StateRow]], ofBehavior: Bool = false) -> [String] {
    let rows = tables.joined()
    let cells =
      showsLogs
      ? tables.flatMap { StateLogs($0, variants: variants, cited: cited).columns.flatMap(\.cells) } : []
    let hasUnknown =
      cells.contains(.unknown) || rows.contains { showsLogs && $0.server.mayHaveMoreEntries }
      || rows.contains { row in columns.contains { !row[$0].isKnown } }
    let signs: [(String, Bool)] = [
      ("Bold and framed: changed.", rows.contains { $0.before != nil }),
      (ofBehavior ? "?: not in the state, or not understood." : "?: not shown by the trace.", hasUnknown),
      (
        "“Candidate” includes pre-candidates.",
        rows.contains { $0.server.hasTermInRole && $0.standing == .candidate }
      ),
      ("Dashed and “probably”: a guess.", rows.contains { $0.server.condition?.isGuess == true }),
      (
        "Possibly down: its process ended at an unknown time.",
        rows.contains { $0.server.condition?.state == .possiblyDown }
      ),
      (
        "≥: may have grown since the trace showed it.",
        rows.contains { row in columns.contains { row[$0].text.hasPrefix("≥") } }
      ),
      (
        "A box in a log is an entry or a run of entries, with its term inside and its index above.",
        !cells.isEmpty
      ),
      ("×: removed.", cells.contains(.removed)),
      ("S: in a snapshot.", cells.contains(.snapshot)),
      ("1a, 1b: same index and term, different commands.", !cells.isEmpty && !variants.isEmpty),
      (
        "A log that ends in ? may have changed since the trace showed it.",
        showsLogs && rows.contains { $0.server.isLogOutdated && $0.server.log.lastKnownIndex > .zero }
      ),
      ("The proof is about the indices in bold.", !cells.isEmpty && !cited.isEmpty),
    ]
    return signs.filter(\.1).map(\.0)
  }

  /// The background of a server's role, and the colour of the text on it.
  static func colours(of server: StateSketch.Server) -> (fill: String?, ink: String) {
    if let condition = server.condition {
      if condition.state.isFault { return (Palette.paleGrey, Palette.text) }
      let isCertainLeader = condition.state == .leader && !condition.isGuess
      return (condition.look.fill, isCertainLeader ? Palette.ink(on: .leader) : Palette.text)
    }
    switch server.role {
    case .role(let role): return (Palette.colour(of: role), Palette.ink(on: role))
    case .campaigning: return (Palette.colour(of: Role.candidate), Palette.ink(on: .candidate))
    case .down, .removed: return (Palette.paleGrey, Palette.text)
    case .unknown: return (nil, Palette.text)
    }
  }

  private func gutter(_ text: String) -> [Label.Cell] {
    showsLogs ? [Self.centred(text, .faint, width: 20)] : []
  }

  private static func cell(_ column: StateColumn, of row: StateRow, width: Int) -> Label.Cell {
    let value = row[column]
    guard value.isKnown else { return centred("?", .faint, width: width) }
    var cell = centred(value.text, value.isChanged ? .bold : LabelStyle(), width: width)
    if column == .role {
      let (fill, ink) = colours(of: row.server)
      cell.background = fill
      cell.style.colour = ink
    } else if value.isChanged {
      cell.background = Palette.changed
    }
    cell.isDashed = column == .role && row.server.condition?.isGuess == true
    cell.border = value.isChanged || cell.isDashed ? Palette.text : nil
    return cell
  }

  private static func detail(of row: StateRow, width: Int) -> Label.Cell {
    guard let detail = row.server.detail else { return Label.Cell(width: width) }
    guard let before = row.before, before.detail != detail else {
      return centred(detail.text, LabelStyle(), width: width)
    }
    var cell = centred(detail.text, .bold, width: width)
    (cell.background, cell.border) = (Palette.changed, Palette.text)
    return cell
  }

  private func logCells(_ columns: [StateLogs.Column?], of row: StateRow, at place: Int) -> [Label.Cell] {
    let count = (columns.lastIndex { ($0?.cells[place] ?? .absent) != .absent } ?? -1) + 1
    let entries = columns.prefix(count).map { Self.cell($0?.cells[place], width: Self.width(of: $0)) }
    let log = row.server.log
    guard entries.isEmpty else {
      return gutter("") + entries
        + (row.server.mayHaveMoreEntries ? [Self.centred("?", .faint, width: 8)] : [])
    }
    if log.lastKnownIndex > .zero { return gutter("") + [Label.Cell("…", .faint)] }
    return row.server.mayHaveMoreEntries ? gutter("?") : [Label.Cell(width: 2), Label.Cell("empty", .faint)]
  }

  private static func cell(_ content: StateLogs.Cell?, width: Int) -> Label.Cell {
    var cell = centred("", .faint, width: width)
    cell.border = Palette.grey
    switch content {
    case .entry(let term, let text, let isChanged)?:
      cell = centred(text, isChanged ? .bold : LabelStyle(), width: width)
      cell.background = Palette.colour(of: term)
      cell.border = isChanged ? Palette.text : Palette.grey
    case .snapshot?: cell.text = "S"
    case .unknown?: (cell.text, cell.isDashed) = ("?", true)
    case .removed?:
      cell = centred("×", .bold, width: width)
      (cell.background, cell.border, cell.isDashed) = (Palette.changed, Palette.text, true)
    case .absent?: cell.border = nil
    case nil: (cell.text, cell.border) = ("…", nil)
    }
    return cell
  }

  /// The most interesting columns that fit, the latest among equals; nil stands for columns that are left out.
  private func fitting(_ columns: [StateLogs.Column]) -> [StateLogs.Column?] {
    let ranked = columns.indices.sorted { (columns[$0].interest, $0) > (columns[$1].interest, $1) }
    var kept: Set<Int> = []
    var used = 0
    for i in ranked {
      used += Self.width(of: columns[i]) + 1
      if used > logWidth, !kept.isEmpty, !columns[i].isCited { break }
      kept.insert(i)
    }
    return columns.indices.filter { kept.contains($0) || $0 == 0 || kept.contains($0 - 1) }
      .map { kept.contains($0) ? columns[$0] : nil }
  }

  private static func width(of column: StateLogs.Column?) -> Int {
    guard let column else { return LabelStyle.faint.width(of: "…") }
    let labels = column.cells.map {
      if case .entry(_, let text, _) = $0 { LabelStyle.bold.width(of: text) + 3 } else { 0 }
    }
    return max(16, labels.max() ?? 0, (column.isCited ? LabelStyle.bold : .faint).width(of: column.heading))
  }

  private static func centred(_ text: String, _ style: LabelStyle, width: Int) -> Label.Cell {
    Label.Cell(text: text, width: width, style: style, isCentred: true)
  }
}
