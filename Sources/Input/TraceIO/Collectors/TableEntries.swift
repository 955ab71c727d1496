import TraceEvents

/// Streams the rows of a program's own table in CSV or TSV as JSON objects, whose keys are the titles of the columns.
///
/// An empty cell has no member. A part of a server's state that a short row does not reach is the empty string.
final class TableEntries: EntryReader {
  /// A row whose titles name a server and something that it does.
  struct Header {
    let separator: UInt8
    let titles: [String]
    /// The number of bytes up to the first row.
    fileprivate let length: Int
    let hasTerm: Bool

    /// The most lines that are searched, because a title may stand above the header.
    private static let lineCountMaximum = 10
    private static let titleLengthMaximum = 60

    /// Nil unless one of the first lines is such a header.
    init?(_ prefix: [UInt8]) {
      for line in WrapperDetector.firstLines(of: prefix, count: Self.lineCountMaximum) {
        guard !line.contains(where: { $0.is("{") }) else { return nil }
        let headers = ",;\t|".utf8.lazy.compactMap { Header(line, separator: $0) }
        guard let header = headers.first else { continue }
        self = header
        return
      }
      return nil
    }

    private init?(_ line: ArraySlice<UInt8>, separator: UInt8) {
      guard line.contains(separator) else { return nil }
      titles = TableEntries.cells(of: line.span, separator)
      let areTitles = titles.allSatisfy {
        $0.utf8.count <= Self.titleLengthMaximum && $0.utf8.first?.isDigit != true && !$0.contains("=")
      }
      guard areTitles else { return nil }
      let names = Set(titles.compactMap { Lexicon().sense(of: $0)?.meaning })
      hasTerm = names.contains(.term)
      let namesServer = !names.isDisjoint(with: [.server, .sender])
      let namesStep = !names.isDisjoint(with: [.role, .event, .leader])
      guard [hasTerm, namesServer, namesStep].count(where: { $0 }) > 1 else { return nil }
      self.separator = separator
      length = line.endIndex
    }
  }

  private var window: ByteWindow
  private let header: Header
  private let unwrapping: Unwrapping
  private var isAtHeader = true

  init(_ input: LineReader, header: Header, unwrapping: Unwrapping) {
    window = ByteWindow(input)
    self.header = header
    self.unwrapping = unwrapping
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    if isAtHeader, try window.reach(header.length) { window.advance(by: header.length) }
    isAtHeader = false
    return try window.nextEntry(separator: header.separator, isPadded: true, unwrapping) { row, window, _ in
      entry(of: row, line: window.line, file: window.name)
    }
  }

  /// Nil for an empty row, and for a repeated header.
  private func entry(of row: Span<UInt8>, line: Int, file: String) -> CollectedEntry? {
    var cells = Self.cells(of: row, header.separator)
    if cells.count > header.titles.count { cells = joiningLists(cells) }
    guard let last = cells.lastIndex(where: { !$0.isEmpty }), cells != header.titles else { return nil }
    let lacksSeparator = cells.count == 1 && !cells[0].hasPrefix("#")
    guard last < header.titles.count, !lacksSeparator else {
      unwrapping.unread.consider(row, .unparsed, line: line)
      let fault = ReadingError(
        cellCount: cells.count, titleCount: header.titles.count, file: file, line: line)
      return CollectedEntry(number: line, fault: fault)
    }
    var json = JSONWriter()
    json.object { json in
      for (title, cell) in zip(header.titles, cells) where !cell.isEmpty {
        json.key(text: title)
        json.value(cell)
      }
      guard cells.count < header.titles.count, !cells[0].hasPrefix("#") else { return }
      let partsOfState: [FieldMeaning?] = [.term, .role, .isLeader, .vote, .log, .commitIndex]
      for title in header.titles[cells.count...]
      where partsOfState.contains(Lexicon().sense(of: title)?.meaning) {
        json.key(text: title)
        json.value("")
      }
    }
    return CollectedEntry(text: json.bytes, number: line)
  }

  /// Joins the cells of each list in brackets whose separators the writer did not quote.
  private func joiningLists(_ cells: [String]) -> [String] {
    var joined: [String] = []
    var depth = 0
    for cell in cells {
      if depth > 0 {
        joined[joined.count - 1] += String(Unicode.Scalar(header.separator)) + cell
      } else {
        joined.append(cell)
      }
      depth = max(depth + cell.utf8.count { $0.is("[") } - cell.utf8.count { $0.is("]") }, 0)
    }
    return joined
  }

  private static func cells(of row: Span<UInt8>, _ separator: UInt8) -> [String] {
    CSVRow(row, separator: separator, isPadded: true).cells.map {
      String(decoding: $0.trimmed, as: UTF8.self)
    }
  }
}
