package import RaftTraceChecker
package import TraceFormat

/// The servers and their logs at the end of a chapter; equal neighboring entries of a long log share a column.
package struct ChapterTable {
  package struct Cell: Sendable {
    /// Samples for a legend.
    package static let committed = Cell(isCommitted: true)
    package static let inVain = Cell(isInVain: true)

    /// Nil if it is unknown, or if the entries have several.
    package var term: Term?
    package var text = ""
    package var isCommitted = false
    package var isInVain = false
  }

  package struct Row {
    package let standing: ServerStanding
    /// One for each column; nil where the log has no entry.
    package let cells: [Cell?]

    package var hasFault: Bool { standing.isDown || standing.isCutOff }

    /// What stands in place of the cells.
    package var remark: String? {
      standing.term != nil && standing.reach == .zero && !standing.showsEnd ? "log not shown" : nil
    }
  }

  package let columns: [ClosedRange<LogIndex>]
  package let rows: [Row]
  /// Nil if all servers have a row.
  package let remark: String?

  /// - Parameter fits: whether there is room for columns with these headings.
  package init(_ chapter: Chapter, servers: [ServerID], fits: ([String]) -> Bool) {
    let standings = servers.compactMap { server in chapter.servers.first { $0.server == server } }
    let columns = Self.columns(of: standings, fits: fits)
    self.columns = columns
    rows = standings.map { standing in
      Row(standing: standing, cells: columns.map { Self.cell(of: standing, at: $0) })
    }
    let others = chapter.servers.count - standings.count
    remark = others > 0 ? "and \(Numerals.count(others, "more server"))" : nil
  }

  package static func heading(of column: ClosedRange<LogIndex>) -> String {
    column.lowerBound == column.upperBound
      ? "\(column.lowerBound)" : "\(column.lowerBound)–\(column.upperBound)"
  }

  /// One for each entry if that fits, and otherwise one for each stretch in which no log changes; the oldest are joined first.
  private static func columns(of standings: [ServerStanding], fits: ([String]) -> Bool)
    -> [ClosedRange<LogIndex>]
  {
    guard let top = standings.map(\.reach).max(), top > .zero else { return [] }
    let singles = (1...min(top.rawValue, 100)).map { LogIndex($0)...LogIndex($0) }
    if singles.last?.upperBound == top, fits(singles.map(heading)) { return singles }
    let changes = standings.flatMap { standing in
      [standing.reach, standing.committed]
        + standing.runs.flatMap { run in
          [run.indices.lowerBound.previous, run.indices.upperBound] + (run.firstInVain?.previous).asList
        }
    }
    var ends = Set(changes.filter { $0 > .zero && $0 <= top }).sorted()[...]
    var columns: [ClosedRange<LogIndex>] { zip([.zero] + ends, ends).map { $0.next...$1 } }
    while ends.count > 1, !fits(columns.map(heading)) { ends.removeFirst() }
    return columns
  }

  private static func cell(of standing: ServerStanding, at column: ClosedRange<LogIndex>) -> Cell? {
    guard standing.reach >= column.lowerBound else { return nil }
    let last = min(column.upperBound, standing.reach)
    var cell = Cell(isCommitted: standing.committed >= last)
    if let run = standing.run(at: column.lowerBound), run.indices.contains(last) {
      cell.term = run.term
      cell.text = "t\(run.term)"
      cell.isInVain = run.firstInVain.map { $0 <= column.lowerBound } ?? false
    } else if column.lowerBound < column.upperBound {
      cell.text = "…"
    }
    if last < column.upperBound { cell.text = "to \(last)" }
    return cell
  }
}

extension ChapterTable.Cell {
  package init(of term: Term) { self.init(term: term, text: "t\(term)") }
}

extension ChapterWords {
  private static let serverMaximum = 9

  /// The servers that get a row or a lane, in natural order; of many, first those that lead or lose entries.
  package var drawnServers: [ServerID] {
    func sorted(_ servers: some Sequence<ServerID>) -> [ServerID] {
      servers.sorted { NaturalOrder.isBefore(sentences.name($0), sentences.name($1)) }
    }
    let facts = chapters.all.flatMap(\.facts)
    let main = facts.filter { $0.electedTerm != nil || $0.loss != nil }
    let wanted = (main + facts).compactMap(\.servers.sole) + sorted(chapters.finalState.map(\.server))
    return sorted(wanted.uniqued.prefix(Self.serverMaximum))
  }
}
