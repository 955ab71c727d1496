/// Takes a log's lines out of the one JSON document that a viewer of logs exports.
///
/// | export | where the lines are |
/// |---|---|
/// | Grafana; Google Cloud | `[{"line":"…"}, …]`; `[{"textPayload":"…"}, …]` |
/// | Elasticsearch, Kibana | `{"hits":{"hits":[{"_source":{"message":"…"}}, …]}}` |
/// | CloudWatch | `{"events":[{"message":"…"}, …]}` |
/// | Loki | `{"data":{"result":[{"stream":{…},"values":[["1700000000000000000","…"], …]}]}}` |
///
/// Each becomes a line as `logcli` prints it, so that what names its pod or host is kept. A line has the number of the one where its entry
/// begins; where several begin on one, they are counted on.
struct ExportedLog {
  /// The most bytes of such a document; it is held in memory.
  static let lengthMaximum = 256 << 20
  private static let texts: [StaticString] = ["line", "message", "textPayload", "log", "_raw", "@message"]
  /// The best name first.
  private static let names: [StaticString] = [
    "pod_name", "pod", "hostname", "host", "instance", "logStreamName", "container_name", "container",
  ]

  /// The lines, each ended by a newline.
  private(set) var output: [UInt8] = []
  private var lineCount = 0
  /// How far the document's own newlines were counted, and how many there were.
  private var counted = 0
  private var newlines = 0
  private let isProbe: Bool

  /// Whether the first bytes are those of such a document, and not of one object a line.
  static func begins(_ prefix: [UInt8]) -> Bool {
    guard let first = prefix.first(where: { ![0x20, 0x09, 0x0a, 0x0d].contains($0) }),
      first == UInt8(ascii: "{") || first == UInt8(ascii: "[")
    else { return false }
    var export = ExportedLog(isProbe: true)
    let bytes = prefix.span
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    if first == UInt8(ascii: "{"), (try? export.entry(bytes, scanner)) ?? nil != nil { return false }
    var whole = scanner
    // One object a line is no document.
    if (try? whole.skipValue(bytes)) != nil, (try? whole.end(bytes)) == nil { return false }
    try? export.walk(bytes, &scanner, name: nil)
    return !export.output.isEmpty
  }

  /// The lines of a whole document; what is behind a fault is left out, and the fault is told.
  static func lines(of document: [UInt8]) -> (lines: [UInt8], fault: JSONError?) {
    var export = ExportedLog(isProbe: false)
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    do throws(JSONError) {
      try export.walk(document.span, &scanner, name: nil)
      try scanner.end(document.span)
    } catch {
      return (export.output, error)
    }
    return (export.output, nil)
  }

  private init(isProbe: Bool) { self.isProbe = isProbe }

  private mutating func walk(
    _ bytes: Span<UInt8>, _ scanner: inout JSONScanner, name: JSONString?
  ) throws(JSONError) {
    if isProbe, !output.isEmpty { return }
    switch try scanner.kind(bytes) {
    case .array:
      try scanner.enterArray(bytes)
      while try scanner.nextElement(bytes) { try walk(bytes, &scanner, name: name) }
    case .object:
      let start = scanner.position
      if let entry = try entry(bytes, scanner) {
        add(entry, at: start, bytes)
        return try scanner.skipValue(bytes)
      }
      let stream = try self.name(bytes, scanner)
      try scanner.enterObject(bytes)
      while let key = try scanner.nextKey(bytes) {
        if key.equals("values", in: bytes), try scanner.kind(bytes) == .array {
          try walkPairs(bytes, &scanner, name: stream ?? name)
        } else {
          try walk(bytes, &scanner, name: stream ?? name)
        }
      }
    case .string, .number, .boolean, .null: try scanner.skipValue(bytes)
    }
  }

  /// Loki's lines are pairs of a time and a text.
  private mutating func walkPairs(
    _ bytes: Span<UInt8>, _ scanner: inout JSONScanner, name: JSONString?
  ) throws(JSONError) {
    try scanner.enterArray(bytes)
    while try scanner.nextElement(bytes) {
      guard try scanner.kind(bytes) == .array else {
        try walk(bytes, &scanner, name: name)
        continue
      }
      let start = scanner.position
      var strings: [JSONString] = []
      try scanner.enterArray(bytes)
      while try scanner.nextElement(bytes) {
        if try scanner.kind(bytes) == .string {
          strings.append(try scanner.string(bytes))
        } else {
          try scanner.skipValue(bytes)
        }
      }
      if strings.count == 2 { add(.text(strings[1], of: name), at: start, bytes) }
    }
  }

  /// A line within an object.
  private enum Entry {
    case text(JSONString, of: JSONString?)
    /// The object is the program's own line.
    case own(Range<Int>)
  }

  /// The line that an object holds itself; nil where it holds none.
  private func entry(_ bytes: Span<UInt8>, _ scanner: JSONScanner) throws(JSONError) -> Entry? {
    var scanner = scanner
    let start = scanner.position
    var best: (rank: Int, text: JSONString)?
    var isOwn = false
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      guard try scanner.kind(bytes) == .string else {
        try scanner.skipValue(bytes)
        continue
      }
      let value = try scanner.string(bytes)
      if key.equals("msg", in: bytes) { isOwn = true }
      if let rank = Self.texts.firstIndex(where: { key.equals($0, in: bytes) }), rank < best?.rank ?? .max {
        best = (rank, value)
      }
    }
    if isOwn { return .own(start..<scanner.position) }
    guard let best else { return nil }
    return .text(best.text, of: try name(bytes, JSONScanner(position: start, toleratesInvalidUTF8: true)))
  }

  /// The best name of a pod or a host in an object or the objects within it.
  private func name(_ bytes: Span<UInt8>, _ scanner: JSONScanner) throws(JSONError) -> JSONString? {
    var scanner = scanner
    var best: (rank: Int, name: JSONString)?
    try findName(bytes, &scanner, in: nil, &best)
    return best?.name
  }

  /// - Parameter parent: The rank of the key that holds the object, as of `pod` in `{"pod":{"name":"etcd-0"}}`.
  private func findName(
    _ bytes: Span<UInt8>, _ scanner: inout JSONScanner, in parent: Int?,
    _ best: inout (rank: Int, name: JSONString)?
  ) throws(JSONError) {
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      let own = Self.names.firstIndex { key.equals($0, in: bytes) }
      switch try scanner.kind(bytes) {
      case .string:
        let value = try scanner.string(bytes)
        let rank = own ?? (key.equals("name", in: bytes) ? parent : nil)
        if let rank, rank < best?.rank ?? .max { best = (rank, value) }
      case .object: try findName(bytes, &scanner, in: own, &best)
      case .array, .number, .boolean, .null: try scanner.skipValue(bytes)
      }
    }
  }

  private mutating func add(_ entry: Entry, at start: Int, _ bytes: Span<UInt8>) {
    for i in counted..<max(counted, start) where bytes[i] == 0x0a { newlines += 1 }
    counted = max(counted, start)
    while lineCount < newlines {
      output.append(0x0a)
      lineCount += 1
    }
    switch entry {
    case .text(let text, let name):
      output += "{\"labels\":{".utf8
      if let name { output += "\"pod\":\"".utf8 + Self.raw(name.range, bytes) + "\"".utf8 }
      output += "},\"line\":\"".utf8 + Self.raw(text.range, bytes) + "\"}".utf8
    case .own(let range):
      // Between the values of a document that is laid out for people there are newlines, within its strings none.
      output += Self.raw(range, bytes).map { $0 == 0x0a || $0 == 0x0d ? 0x20 : $0 }
    }
    output.append(0x0a)
    lineCount += 1
  }

  private static func raw(_ range: Range<Int>, _ bytes: Span<UInt8>) -> [UInt8] {
    bytes.extracting(range).withUnsafeBufferPointer { Array($0) }
  }
}

extension LineReader {
  /// Lets the lines of an exported log be those of this reader, unless the document is a trace.
  package func takeOutOfExport(unless isTrace: () -> Bool = { false }) throws(ReadingError) {
    guard ExportedLog.begins(prefix(LineReader.probeLength)), !isTrace() else { return }
    let name = name
    try rewrite(lengthMaximum: ExportedLog.lengthMaximum) { document in
      let (lines, fault) = ExportedLog.lines(of: document)
      guard let fault else { return (lines, nil) }
      let before = document[..<min(fault.offset, document.count)]
      var error = fault.reading(file: name, line: before.count { $0 == 0x0a } + 1)
      error.column = before.reversed().prefix { $0 != 0x0a }.count + 1
      return (lines, error)
    }
  }
}
