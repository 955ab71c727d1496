import TraceFormat

/// An input file, and those of its lines that the page holds.
///
/// It is read twice. The first pass sees the program's own lines, oldest first, and records what the page needs to know about them.
/// The second pass reads and masks the text of only the lines that were kept.
struct SourceFile {
  /// Longer lines are cut.
  static let lengthMaximum = 16_384
  /// The number of bytes beyond that length which are searched, so that a secret is not cut before it is recognized.
  private static let lookahead = 4096

  let name: String
  let path: String
  /// How the file was unwrapped, if it is a collector's export.
  var unwrapping: Unwrapping?
  var isNewestFirst = false
  var isLog = false
  /// The keys of the places that the findings and the overview cite, and of those of the page's events.
  var cited: Set<Int64> = []
  var events: Set<Int64> = []
  /// Whether an event is one of several states in its line.
  var hasStates = false

  /// Oldest first.
  var lines: [SourceLine] = []
  /// The number of lines that the first pass found.
  var entryCount = 0
  /// The number of lines in the file, including those that are no entries, such as the header of a CSV file.
  private(set) var total = 0
  /// Whether the file's own lines are shown, and not the entries of a document.
  var hasLineRecords = true

  init(name: String, path: String) {
    self.name = name
    self.path = path
  }

  /// A reader of the program's own lines, oldest first; nil for a binary file, whose positions count records.
  func entries(of source: ByteSource) -> LineReader? {
    let reader = LineReader(source)
    reader.skipHole()
    let start = reader.prefix(1024)
    // The file counts as binary if more than 2% of these bytes are control characters that text lacks.
    guard start.count(where: { $0 < 9 || (14..<27).contains($0) }) * 50 <= start.count else { return nil }
    if let unwrapping { reader.unwrap(like: unwrapping) }
    if isNewestFirst, unwrapping?.renumbers != true { reader.restoreOrder { _ in false } }
    return reader
  }

  /// Passes on each line of a reader, or each state of a line that holds several.
  static func forEach(in reader: LineReader, hasStates: Bool, _ body: (SourceLine.Place, Span<UInt8>) -> Void)
  {
    // The check has already reported any error.
    while let line = try? reader.nextReadable() {
      let (number, entry) = reader.unwrapping.place(of: UInt32(clamping: line.number))
      reader.withBytes(of: line) { bytes in
        let states = hasStates && entry == 0 ? bytes.withUnsafeBufferPointer(LineStates.ranges) : [:]
        if states.isEmpty { body(SourceLine.Place(line: number, part: entry), bytes) }
        for (state, range) in states.sorted(by: { $0.key < $1.key }) {
          body(SourceLine.Place(line: number, part: UInt32(clamping: state)), bytes.extracting(range))
        }
      }
    }
  }

  /// The places of the lines in ascending order, and for each its index in `lines`.
  private var places: (keys: SortedKeys, indices: [Int]) {
    let sorted = zip(lines.map(\.place.key), 0...).sorted { $0.0 < $1.0 }
    return (SortedKeys(sorted.map(\.0)), sorted.map(\.1))
  }

  /// Replaces the lengths of the entries with those of their records, to which a collector may have added much.
  mutating func measureRecords(from source: ByteSource) {
    var places = places
    Self.forEach(in: LineReader(source), hasStates: false) { place, bytes in
      if let found = places.keys.index(of: place.key) { lines[places.indices[found]].length = bytes.count }
    }
  }

  /// The second pass.
  mutating func readTexts(from source: ByteSource) {
    guard let reader = hasLineRecords ? LineReader(source) : entries(of: source) else { return }
    reader.skipHole()
    var places = places
    let server = lines.allSatisfy { $0.server == lines[0].server } ? lines.first?.server : nil
    // The lines that are no entries follow the line before them, if the page holds the whole file.
    var othersLeft = hasLineRecords && lines.count == entryCount && entryCount > 0 ? entryCount + 100 : 0
    var others: [Int: [SourceLine]] = [:]
    var quoted = QuotedLines()
    var latest = -1
    var lastLine = 0
    Self.forEach(in: reader, hasStates: hasStates) { place, bytes in
      lastLine = Int(place.line)
      let index = places.keys.index(of: place.key).map { places.indices[$0] }
      guard index != nil || othersLeft > 0 else {
        // The keys of parts are no measure of distance.
        let isNear =
          !hasLineRecords || hasStates || places.keys.distance(toNextFrom: place.key) <= QuotedLines.reach
        if isNear || quoted.awaitsHeader { quoted.skip(bytes) } else { quoted.skipFar() }
        return
      }
      let revision = Redaction.revision
      // Pseudonyms shorten a line, so that a command which was cut beyond the limit could come into view.
      let examined = Redaction.isActive ? bytes.count : Self.lengthMaximum + Self.lookahead
      let text = quoted.quotation(of: bytes.extracting(first: examined))
      if let index {
        // An entry of a document may hold several lines of the program.
        lines[index].text = Self.text(of: index == latest ? lines[index].text.utf8 + [0x0a] + text : text)
        if index == latest {
          lines[index].length += bytes.count + 1
        } else {
          lines[index].revision = revision
        }
        latest = index
      } else {
        var other = lines[max(latest, 0)]
        other.place = place
        other.time = nil
        other.wording = 0
        other.text = Self.text(of: text)
        other.length = bytes.count
        other.rank = max(other.rank, 1)
        other.server = server
        other.revision = revision
        others[latest, default: []].append(other)
        othersLeft -= 1
      }
    }
    if !others.isEmpty {
      lines = (others[-1] ?? []) + lines.indices.flatMap { [lines[$0]] + (others[$0] ?? []) }
    }
    total = max(hasLineRecords ? lastLine : entryCount, lines.count)
  }

  /// The line as escaped text, cut at the boundary of a UTF-8 character if it is too long.
  private static func text(of bytes: [UInt8]) -> String {
    var end = min(bytes.count, lengthMaximum)
    while end > 0, end < bytes.count, bytes[end] & 0b1100_0000 == 0b1000_0000 { end -= 1 }
    let kept = bytes[..<end]
    var text = String(decoding: kept, as: UTF8.self)
    if !bytes.span.extracting(first: end).isPrintableASCII {
      if kept.last == UInt8(ascii: "\r") { text.unicodeScalars.removeLast() }
      text = text.split(separator: "\t", omittingEmptySubsequences: false)
        .map { VisibleText.escaped(String($0)) }.joined(separator: "\t")
    }
    return end < bytes.count ? text + "…" : text
  }
}
