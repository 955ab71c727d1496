import TraceFormat

/// The input's own lines that the viewer shows: those of the kept events, and their neighbours.
struct SourceLines {
  private struct File {
    var name: String
    var path: String
    var wanted: Set<Int> = []
    /// Consecutive lines, and the number of the first.
    var excerpts: [(first: Int, lines: [String])] = []
    /// The wanted states of lines that hold several, by line.
    var wantedStates: [Int: Set<Int>] = [:]
    /// Those states, each with its `line#state`.
    var states: [(place: String, text: String)] = []
    /// How the file was unwrapped, if it is a collector's export.
    var unwrapping: Unwrapping?
  }

  /// The lines are shortened to fit about this many bytes.
  private static let byteBudget = 32 << 20
  private static let lineLengths = 100...2000
  /// The number of bytes beyond that length which are searched, so that a secret is not cut before it is recognized.
  private static let lookahead = 4096
  /// The number of neighbours on each side, in a trace of up to `manyEvents` events and around findings.
  private static let radius = 4
  private static let manyEvents = 20_000

  private var files: [File] = []
  private var numbers: [FileID: Int] = [:]

  /// - Parameter cited: the lines of the findings.
  init(of positions: [SourcePosition], cited: Set<SourcePosition>, symbols: TraceSymbols) {
    let places = LinePlaces(symbols)
    var paths = NumberedValues<String>()
    for position in positions {
      let place = symbols.located(position)
      let number = numbers[place.file] ?? paths.number(symbols.path(of: place.file))
      numbers[place.file] = number
      if number == files.count {
        files.append(File(name: places.name(place.file), path: symbols.path(of: place.file)))
        files[number].unwrapping = symbols.entryLocator(ofFile: files[number].path) as? Unwrapping
      }
      let radius = positions.count <= Self.manyEvents || cited.contains(position) ? Self.radius : 1
      files[number].wanted.formUnion(Int(place.line) - radius...Int(place.line) + radius)
      guard place.state > 0 else { continue }
      files[number].wantedStates[Int(place.line), default: []]
        .formUnion(Int(place.state) - 1...Int(place.state) + 1)
    }
  }

  func number(of file: FileID) -> Int { numbers[file] ?? -1 }

  /// Reads the wanted lines of each text file that `open` can provide.
  mutating func read(_ open: (String) throws -> ByteSource?) rethrows {
    let stateCount = files.flatMap { $0.wantedStates.values }.reduce(0) { $0 + $1.count }
    let share = Self.byteBudget / max(files.reduce(stateCount) { $0 + $1.wanted.count }, 1)
    let length = min(max(share, Self.lineLengths.lowerBound), Self.lineLengths.upperBound)
    for i in files.indices {
      guard let source = try open(files[i].path) else { continue }
      Self.fill(&files[i], from: LineReader(source), length: length)
      guard let unwrapping = files[i].unwrapping, !files[i].wantedStates.isEmpty,
        let again = try open(files[i].path)
      else { continue }
      let entries = LineReader(again)
      entries.unwrap(like: unwrapping)
      Self.fillEntries(&files[i], from: entries, length: length)
    }
    guard Redaction.isActive else { return }
    // A later line may have revealed that a word of an earlier one is a name.
    for i in files.indices {
      files[i].excerpts = files[i].excerpts.map { ($0.first, $0.lines.map(Redaction.quotation)) }
      files[i].states = files[i].states.map { ($0.place, Redaction.quotation($0.text)) }
    }
  }

  /// Writes the files without their lines.
  func write(to json: inout JSONWriter) {
    let short = ShortNames.of(files.map(\.name))
    json.objects("files", files) { json, file in
      json.member("name", file.name)
      json.member("shortName", short[file.name] ?? file.name)
      json.array("excerpts") { _ in }
      json.object("states") { _ in }
    }
  }

  /// Writes the lines of each file, which the page loads after its first frame.
  func writeExcerpts(to json: inout JSONWriter) {
    json.objects("files", files) { json, file in
      json.rows("excerpts", file.excerpts) { json, excerpt in
        json.value(excerpt.first)
        json.beginArray()
        for line in excerpt.lines { json.value(line) }
        json.endArray()
      }
      json.object("states") { json in
        for state in file.states {
          json.key(text: state.place)
          json.value(state.text)
        }
      }
    }
  }

  private static func fill(_ file: inout File, from reader: LineReader, length: Int) {
    reader.skipHole()
    // Positions in a binary file count records, not lines.
    let start = reader.prefix(1024)
    // The file counts as binary if more than 2% of these bytes are control characters that text lacks.
    guard start.count(where: { $0 < 9 || (14..<27).contains($0) }) * 50 <= start.count else { return }
    let end = file.wanted.max() ?? 0
    var quoted = QuotedLines()
    // The check has already reported any error.
    while let line = try? reader.nextReadable(), line.number <= end {
      guard file.wanted.contains(line.number) else {
        reader.withBytes(of: line) { quoted.skip($0) }
        continue
      }
      if file.excerpts.last.map({ $0.first + $0.lines.count }) != line.number {
        file.excerpts.append((line.number, []))
      }
      let text = reader.withBytes(of: line) { bytes in
        Self.text(of: quoted.quotation(of: bytes.extracting(first: length + lookahead)), length: length)
      }
      file.excerpts[file.excerpts.count - 1].lines.append(text)
      guard file.unwrapping == nil, let wanted = file.wantedStates[line.number] else { continue }
      let states = reader.withBytes(of: line) { bytes in
        bytes.withUnsafeBufferPointer { Self.states(wanted, of: $0, length: length) }
      }
      for state in states { file.states.append((place: "\(line.number)#\(state.number)", text: state.text)) }
    }
  }

  /// Reads the wanted entries of an export that has several on one line.
  private static func fillEntries(_ file: inout File, from reader: LineReader, length: Int) {
    // The check has already reported any error.
    while let line = try? reader.nextReadable() {
      let (number, entry) = reader.unwrapping.place(of: UInt32(clamping: line.number))
      guard file.wantedStates[Int(number)]?.contains(Int(entry)) == true,
        file.states.last?.place != "\(number)#\(entry)"
      else { continue }
      let text = reader.withBytes(of: line) {
        $0.withUnsafeBufferPointer { Self.text(quoting: $0[...], length: length) }
      }
      file.states.append((place: "\(number)#\(entry)", text: text))
    }
  }

  private static func states(_ wanted: Set<Int>, of bytes: UnsafeBufferPointer<UInt8>, length: Int)
    -> [(number: Int, text: String)]
  {
    let ranges = LineStates.ranges(in: bytes)
    return wanted.sorted().compactMap { number -> (number: Int, text: String)? in
      guard let range = ranges[number] else { return nil }
      return (number, text(quoting: bytes[range], length: length))
    }
  }

  private static func text(quoting bytes: Slice<UnsafeBufferPointer<UInt8>>, length: Int) -> String {
    text(of: Redaction.quotation(Array(bytes.prefix(length + lookahead))), length: length)
  }

  /// The line as escaped text, cut to at most `length` bytes at the boundary of a UTF-8 character.
  private static func text(of bytes: [UInt8], length: Int) -> String {
    var end = min(bytes.count, length)
    while end > 0, end < bytes.count, bytes[end] & 0b1100_0000 == 0b1000_0000 { end -= 1 }
    let kept = bytes[..<end]
    var text = String(decoding: kept, as: UTF8.self)
    if kept.contains(where: { $0 < 32 || $0 > 126 }) {
      if kept.last == UInt8(ascii: "\r") { text.unicodeScalars.removeLast() }
      text = text.split(separator: "\t", omittingEmptySubsequences: false)
        .map { VisibleText.escaped(String($0)) }.joined(separator: "\t")
    }
    return end < bytes.count ? text + "…" : text
  }
}
