import TraceEvents

/// Streams the rows of a CSV export (RFC 4180) whose header names a column with the log line.
final class CSVEntries: EntryReader {
  /// The separator and the meaning of each column.
  struct Header {
    let separator: UInt8
    /// Whether a space follows each separator.
    fileprivate let isPadded: Bool
    fileprivate let titles: [[UInt8]]
    fileprivate let fields: [ExportField?]
    fileprivate let textColumn: Int
    /// The number of bytes up to the first row.
    fileprivate let length: Int

    private static let titleLengthMaximum = 200

    /// The most lines above the header, such as a title and details of the export.
    private static let preambleMaximum = 10

    /// Nil unless one of the first lines is a header.
    init?(_ prefix: Span<UInt8>) {
      var start = prefix.skipping(from: 0, while: \.isWhiteSpace)
      // A title such as `Log` looks like a header too.
      var found = Header(prefix, at: start)
      for _ in 0..<Self.preambleMaximum {
        guard found?.fitsFirstRow(in: prefix) != true, let end = prefix.offset(of: "\n", from: start),
          !prefix.byte(start).is("{"), !Self.isLogLine(prefix.extracting(start..<end))
        else { break }
        start = prefix.skipping(from: end, while: \.isWhiteSpace)
        if let header = Header(prefix, at: start), header.fitsFirstRow(in: prefix) { found = header }
      }
      guard let header = found else { return nil }
      self = header
    }

    /// A title may give the time of the export, but does not begin with it.
    private static func isLogLine(_ line: Span<UInt8>) -> Bool {
      var elections = UnreadElectionLines()
      elections.consider(line, .unparsed, line: 1)
      return elections.count > 0 || !line.byte(0).is("#") && Timestamp.first(in: line, limit: 5) != nil
    }

    /// Whether a row with the same columns follows, which tells a header from a line of prose.
    private func fitsFirstRow(in prefix: Span<UInt8>) -> Bool {
      let rows = prefix.extracting(prefix.skipping(from: length) { $0.is("\n") }..<prefix.count)
      var extent = CSVRow.Extent(separator: separator, isPadded: isPadded)
      let row = rows.extracting(first: extent.end(in: rows, from: 0) ?? rows.count)
      return fields.count { $0 != nil } > 1
        && CSVRow(row, separator: separator, isPadded: isPadded).cells.count >= titles.count
    }

    /// Nil unless a header is at an offset, optionally after Excel's `sep=;`.
    private init?(_ prefix: Span<UInt8>, at offset: Int) {
      var start = offset
      var separators = Array(",;\t|".utf8)
      let hint = prefix.byte(start).is("\"") ? start + 1 : start
      if prefix.matches("sep=", at: hint), let newline = prefix.offset(of: "\n", from: hint, limit: 10) {
        separators = [prefix.byte(hint + 4)]
        start = newline + 1
      }
      guard !prefix.byte(start).is("{"), let end = prefix.offset(of: "\n", from: start, limit: 1 << 16),
        // JSON after a prefix has quoted cells too.
        Platform.firstOffset(of: "\":", in: prefix.extracting(start..<end)) == nil
      else {
        return nil
      }
      let line = prefix.extracting(start..<end)
      var best: (separator: UInt8, titles: [[UInt8]]) = (0, [])
      for separator in separators {
        let titles = CSVRow(line, separator: separator, isPadded: true).cells.map(\.trimmed)
        if titles.count > best.titles.count { best = (separator, titles) }
      }
      let fields = best.titles.map(ExportField.titled)
      let texts = fields.indices.filter { fields[$0]?.isText == true || fields[$0]?.role == .body }
      guard let column = texts.min(by: { fields[$0]?.rank ?? 0 < fields[$1]?.rank ?? 0 }),
        // A sentence about a state may end in `, log []`.
        !best.titles[column].contains(where: { $0.is("[") }),
        best.titles.allSatisfy({
          $0.count <= Self.titleLengthMaximum && $0.first?.isDigit != true
            && !$0.contains(where: { $0.isOne(of: "={") })
        })
      else { return nil }
      separator = best.separator
      titles = best.titles
      textColumn = column
      length = end + 1
      let later = CSVRow(line, separator: best.separator, isPadded: false).cells.dropFirst()
      isPadded = !later.isEmpty && later.allSatisfy { !$0.isQuoted && $0.text.first == 0x20 }
      self.fields = fields
    }
  }

  private var window: ByteWindow
  private let header: Header
  private let unwrapping: Unwrapping
  private var isAtHeader = true
  private var calendar = LogCalendar()

  init(_ input: LineReader, header: Header, unwrapping: Unwrapping) {
    calendar.learnDateOrder(from: input.prefix(LineReader.probeLength))
    window = ByteWindow(input)
    self.header = header
    self.unwrapping = unwrapping
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    if isAtHeader, try window.reach(header.length) { window.advance(by: header.length) }
    isAtHeader = false
    return try window.nextEntry(separator: header.separator, isPadded: header.isPadded, unwrapping) {
      entry(of: $0, in: $1, isTerminated: $2)
    }
  }

  /// Nil for a blank row, and for the header of another export that was appended.
  private func entry(of bytes: Span<UInt8>, in window: ByteWindow, isTerminated: Bool) -> CollectedEntry? {
    var cells = CSVRow(bytes, separator: header.separator, isPadded: header.isPadded).cells
    if cells.allSatisfy(\.text.isEmpty) || cells.count == 1 && bytes.matches("sep=") { return nil }
    if cells.lazy.map(\.trimmed).elementsEqual(header.titles) { return nil }
    let column = header.textColumn
    if cells.count > header.titles.count, column == header.titles.count - 1, !cells[column].isQuoted {
      // The writer did not quote the separators of the last column.
      cells[column].text = bytes.extracting(cells[column].offset..<bytes.count).copied
      cells.removeSubrange((column + 1)...)
    }
    guard cells.count == header.titles.count else { return badRow(bytes, in: window, cellCount: cells.count) }
    let number = window.line(at: cells[column].offset)
    var entry = entry(of: cells, number: number)
    // A closing quotation mark or a further column shows that the text is whole even without a newline.
    entry.isTerminated = isTerminated || cells[column].isQuoted || column < cells.count - 1
    return entry
  }

  private func entry(of cells: [CSVRow.Cell], number: Int) -> CollectedEntry {
    var fields = EntryFields()
    var labels = LineOrigin()
    for case (let field?, let cell) in zip(header.fields, cells) where !field.isText {
      fields.take(field, cell.trimmed)
    }
    if let json = fields[.labels], let record = try? JSONEntry(json.span) { labels = record.fields.origin }
    let text = cells[header.textColumn].text
    var entry = fields.entry(text, number: number)
    entry.spansLines = true
    entry.origin.time = fields.timestamp.map(time)
    if header.fields[header.textColumn]?.role == .body, let record = try? JSONEntry(text.span) {
      entry.text = record.entry(in: text.span, number: number).text
      entry.spansLines = false
      labels = record.fields.origin
    }
    entry.origin.complete(with: labels)
    return entry
  }

  private func time(of timestamp: Timestamp) -> Int64 {
    let wasDayFirst = calendar.isDayFirst ?? false
    let time = calendar.nanoseconds(of: timestamp)
    // Earlier rows were then read with day and month in the wrong order.
    if calendar.isDayFirst ?? false != wasDayFirst { unwrapping.isOrderUncertain = true }
    return time
  }

  private func badRow(_ bytes: Span<UInt8>, in window: ByteWindow, cellCount: Int) -> CollectedEntry {
    unwrapping.unread.consider(bytes, .unparsed, line: window.line)
    let fault = ReadingError(
      cellCount: cellCount, titleCount: header.titles.count, file: window.name, line: window.line)
    return CollectedEntry(number: window.line, fault: fault)
  }
}
