import RaftTraceChecker
import TraceFormat

/// The logs of one state, aligned by index as in Figure 7 of the paper.
///
/// Short logs have one column per index. In long logs, neighbouring columns with equal cells are merged.
struct StateLogs {
  enum Cell: Hashable {
    /// The label is the term, with a letter if the same index and term hold different commands.
    case entry(Term, label: String, isChanged: Bool)
    case snapshot
    /// The log has the entry, but its term is not shown.
    case unknown
    /// The previous state had the entry.
    case removed
    /// The index lies beyond the log's last known entry.
    case absent
  }

  struct Column: Hashable {
    var indices: ClosedRange<LogIndex>
    /// One per server.
    var cells: [Cell]
    /// Whether the proof is about this index.
    var isCited = false

    var heading: String {
      let (first, last) = (indices.lowerBound, indices.upperBound)
      return first == last ? "\(last)" : first == LogIndex(1) ? "≤\(last)" : "\(first)–\(last)"
    }

    /// Higher for the columns that a narrow table should keep: the proof's, then changes, then disagreements.
    var interest: Int {
      let hasChange = cells.contains {
        if case .entry(_, _, let isChanged) = $0 { isChanged } else { $0 == .removed }
      }
      let labels = cells.compactMap { cell -> String? in
        if case .entry(_, let label, _) = cell { label } else { nil }
      }
      return (isCited ? 8 : 0) + (hasChange ? 4 : 0) + (Set(labels).count > 1 ? 2 : 0)
        + (labels.isEmpty ? 0 : 1)
    }
  }

  /// The letters that distinguish entries with the same index and term but different commands, throughout a diagram.
  struct Variants {
    private var payloads: [LogPosition: [PayloadHash]] = [:]

    init(_ logs: some Sequence<ShownLog>) {
      for log in logs {
        for entry in log.entriesWithPayloads {
          guard let position = log[entry.index].position.value, let payload = entry.payload.value,
            !payloads[position, default: []].contains(payload)
          else { continue }
          payloads[position, default: []].append(payload)
        }
      }
    }

    var isEmpty: Bool { payloads.values.allSatisfy { $0.count == 1 } }

    func letter(_ entry: LogEntry) -> String {
      guard let position = entry.position.value, let all = payloads[position], all.count > 1,
        let payload = entry.payload.value, let place = all.firstIndex(of: payload)
      else { return "" }
      return place < 26 ? String(Unicode.Scalar(UInt8(ascii: "a") + UInt8(place))) : "*"
    }
  }

  /// Logs up to this length have one column per index.
  private static let shortLength: UInt64 = 6

  let columns: [Column]

  /// - Parameter cited: the indices that a proof is about; each gets a column of its own.
  init(_ rows: [StateRow], variants: Variants, cited: [LogIndex] = []) {
    let top = rows.map { max($0.server.log.lastKnownIndex, $0.removedThrough) }.max() ?? .zero
    var ends = Set(rows.flatMap { $0.columnEnds(variants) } + cited.flatMap { [$0.previous, $0] })
    if top.rawValue <= Self.shortLength { ends = Set((0...top.rawValue).map { LogIndex($0) }) }
    var columns: [Column] = []
    var first = LogIndex(1)
    for last in ends.sorted() where last > .zero && last <= top {
      let (cells, isCited) = (rows.map { $0.cell(at: last, variants) }, cited.contains(last))
      if top.rawValue > Self.shortLength, let previous = columns.last, previous.cells == cells,
        !previous.isCited, !isCited
      {
        columns[columns.count - 1].indices = previous.indices.lowerBound...last
      } else {
        columns.append(Column(indices: first...last, cells: cells, isCited: isCited))
      }
      first = last.next
    }
    self.columns = columns
  }
}

extension StateRow {
  /// The last index that the log has lost since the previous state; zero if it is not known to have lost any.
  fileprivate var removedThrough: LogIndex {
    guard let end = server.log.end.value, let earlier = before?.log.lastKnownIndex, earlier > end else {
      return .zero
    }
    return earlier
  }

  /// The indexes after which this row's cells may change.
  fileprivate func columnEnds(_ variants: StateLogs.Variants) -> [LogIndex] {
    [server.log, before?.log].compactMap { $0 }.flatMap { (log: ShownLog) -> [LogIndex] in
      let runs = log.runs.flatMap { [$0.indices.lowerBound.previous, $0.indices.upperBound] }
      let lettered = log.entriesWithPayloads.filter { !variants.letter(log[$0.index]).isEmpty }
      let bounds = [log.lastKnownIndex, log.snapshotIndex.value ?? .zero]
      return runs + bounds + lettered.flatMap { [$0.index.previous, $0.index] }
    }
  }

  fileprivate func cell(at index: LogIndex, _ variants: StateLogs.Variants) -> StateLogs.Cell {
    guard index <= server.log.lastKnownIndex else { return index <= removedThrough ? .removed : .absent }
    let entry = server.log[index]
    guard let term = entry.term.value else {
      return index <= server.log.snapshotIndex.value ?? .zero ? .snapshot : .unknown
    }
    let earlier = before?.log[index]
    let isChanged = earlier.map { $0.term != entry.term || !$0.payload.agrees(with: entry.payload) } ?? false
    return .entry(term, label: "\(term)" + variants.letter(entry), isChanged: isChanged)
  }
}
