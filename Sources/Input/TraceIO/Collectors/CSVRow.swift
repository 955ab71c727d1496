import TraceEvents

/// The cells of one CSV record.
///
/// A quotation mark is special only at the start of a cell, so unquoted log lines may contain any.
struct CSVRow {
  struct Cell {
    var text: [UInt8] = []
    /// Where the cell begins in the record.
    let offset: Int
    let isQuoted: Bool

    /// The text without the spaces around it.
    var trimmed: [UInt8] {
      guard text.first == 0x20 || text.last == 0x20 else { return text }
      return Array(text[...(text.lastIndex { $0 != 0x20 } ?? 0)].drop { $0 == 0x20 })
    }
  }

  /// Finds the end of a record whose bytes arrive in pieces.
  struct Extent {
    private enum State { case start, plain, quoted, afterQuote }

    private let separator: UInt8
    private let isPadded: Bool
    private var state = State.start

    init(separator: UInt8, isPadded: Bool) {
      self.separator = separator
      self.isPadded = isPadded
    }

    var isInQuotes: Bool { state == .quoted }

    /// The offset after the newline that ends the record.
    mutating func end(in bytes: Span<UInt8>, from start: Int) -> Int? {
      var i = start
      while i < bytes.count {
        let byte = bytes[i]
        i += 1
        switch state {
        case .quoted: if byte == 0x22 { state = .afterQuote }
        case .start where isPadded && byte == 0x20: break
        case .start, .plain, .afterQuote:
          if byte == 0x0a { return i }
          state = byte == separator ? .start : byte == 0x22 && state != .plain ? .quoted : .plain
        }
      }
      return nil
    }
  }

  private(set) var cells: [Cell] = []

  /// - Parameter isPadded: whether the spaces at the start of a cell are no part of it.
  init(_ record: Span<UInt8>, separator: UInt8, isPadded: Bool) {
    var end = record.count
    while record.byte(end - 1).is("\n") || record.byte(end - 1).is("\r") { end -= 1 }
    let bytes = record.extracting(first: end)
    var position = 0
    while position <= end {
      if isPadded { position = bytes.skipping(from: position) { $0 == 0x20 } }
      var cell = Cell(offset: position, isQuoted: bytes.byte(position).is("\""))
      while bytes.byte(position).is("\"") {
        if position > cell.offset { cell.text.append(UInt8(ascii: "\"")) }
        let closing = bytes.offset(of: "\"", from: position + 1) ?? end
        bytes.extracting(position + 1..<closing).withUnsafeBufferPointer { cell.text += $0 }
        position = min(closing + 1, end)
      }
      let next = bytes.skipping(from: position) { $0 != separator }
      bytes.extracting(position..<next).withUnsafeBufferPointer { cell.text += $0 }
      cells.append(cell)
      position = next + 1
    }
  }
}

extension ByteWindow {
  /// Consumes CSV records up to the first one of which `entry` makes an entry.
  mutating func nextEntry(
    separator: UInt8, isPadded: Bool, _ unwrapping: Unwrapping,
    entry: (_ record: Span<UInt8>, ByteWindow, _ isTerminated: Bool) -> CollectedEntry?
  ) throws(ReadingError) -> CollectedEntry? {
    while try reach(1) {
      var extent = CSVRow.Extent(separator: separator, isPadded: isPadded)
      let end = try measure { extent.end(in: $0, from: $1) }
      if end == nil, extent.isInQuotes {
        withBytes { unwrapping.unread.consider($0, .truncated, line: line) }
        throw failure("a quoted field without an end", expected: "the rest of the CSV export")
      }
      let length = end ?? count
      defer { advance(by: length) }
      let found = withBytes { entry($0.extracting(first: length), self, end != nil) }
      if let found { return found }
    }
    return nil
  }
}

extension ReadingError {
  /// A CSV record that does not fit its header.
  init(cellCount: Int, titleCount: Int, file: String, line: Int) {
    self.init(
      file: file, line: line, found: cellCount == 1 ? "1 field" : "\(cellCount) fields",
      expected: "\(titleCount), as in the CSV header")
  }
}
