import TraceEvents

/// Finds the cells of a table's row that only the titles of their columns show to be secret.
struct SecretCells {
  private let header: TableEntries.Header

  /// Nil unless the line is the header of a program's own table.
  init?(header line: Span<UInt8>) {
    guard let header = TableEntries.Header(line.copied + [UInt8(ascii: "\n")]) else { return nil }
    self.header = header
  }

  /// The row without the cells that are secret as the fields of a record.
  func masked(_ row: [UInt8]) -> [UInt8] {
    let cells = CSVRow(row.span, separator: header.separator, isPadded: true).cells
    var record: [UInt8] = []
    var places: [Range<Int>: Range<Int>] = [:]
    for (i, title) in header.titles.enumerated() where i < cells.count {
      // The text of a cell must not end its string.
      let value = cells[i].trimmed.map { $0.isOne(of: "\"\\") ? UInt8(ascii: "!") : $0 }
      let end = i + 1 < cells.count ? cells[i + 1].offset - 1 : row.count
      record += Array("\"\(title)\":\"".utf8)
      places[record.count..<record.count + value.count] = cells[i].offset..<end
      record += value + Array("\",".utf8)
    }
    let secrets = SecretMask.recognizedRanges(in: record).compactMap { places[$0] }
    return ScannedText(row).applying(secrets.map { ($0, SecretMask.mark) })
  }
}
