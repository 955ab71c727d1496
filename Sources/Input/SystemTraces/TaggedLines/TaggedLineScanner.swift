import TraceEvents
import TraceIO

/// Parses a line that an instrumented library writes: a JSON object with a tag, a time and an event.
///
/// A format supplies its keys and parses the time and the event. Keys may come in any order, and unknown ones are skipped.
protocol TaggedLineScanner {
  associatedtype Line: TaggedLine

  static var envelope: TaggedLineEnvelope { get }

  init(symbols: TraceSymbols)

  /// Consumes the value of the time key; a time in an unknown form is ignored rather than rejected.
  func time(_ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout Line) throws(JSONError)

  /// Consumes the event of a line that has one of the tags.
  mutating func event(_ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout Line) throws(JSONError)

  /// Completes a tagged line after its last key; false if the line is to be skipped.
  func finish(_ line: inout Line, hasEvent: Bool) -> Bool
}

/// The raw fields of a tagged line.
protocol TaggedLine {
  init()

  /// Whether the fields prove the format; the tag alone does not, because other programs use it too.
  var identifiesFormat: Bool { get }
}

/// The keys and the tags of a format's outer object.
struct TaggedLineEnvelope: Sendable {
  fileprivate enum Key { case tag, time, event }

  /// The tag that error messages name.
  let tag: String
  fileprivate let keys: ByteKeyTable<Key>
  fileprivate let tags: ByteKeyTable<Bool>

  /// - Parameter tags: the values of the key `tag` that mark a line as an event.
  init(tags: [String], timeKey: String, eventKey: String) {
    tag = tags[0]
    keys = ByteKeyTable([("tag", .tag), (timeKey, .time), (eventKey, .event)])
    self.tags = ByteKeyTable(tags.map { ($0, true) })
  }
}

extension TaggedLineScanner {
  func finish(_ line: inout Line, hasEvent: Bool) -> Bool { true }

  /// Scans a line; nil if it is not a JSON object or has none of the tags, in which case its event need only be valid JSON.
  mutating func scan(_ bytes: Span<UInt8>) throws(JSONError) -> Line? {
    var json = JSONScanner()
    guard json.skipWhiteSpace(bytes) == UInt8(ascii: "{") else { return nil }
    var line = Line()
    var isTagged = false
    var hasEvent = false
    var eventBeforeTag: JSONScanner?
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch Self.envelope.keys.value(bytes, key) {
      case .tag:
        guard try json.kind(bytes) == .string else {
          try json.skipValue(bytes)
          continue
        }
        isTagged = Self.envelope.tags.value(bytes, try json.string(bytes)) != nil
      case nil: try json.skipValue(bytes)
      case .time: try time(&json, bytes, &line)
      case .event where isTagged:
        hasEvent = true
        try event(&json, bytes, &line)
      case .event:
        hasEvent = true
        eventBeforeTag = json
        try json.skipValue(bytes)
      }
    }
    try json.end(bytes)
    guard isTagged else { return nil }
    if var eventBeforeTag { try event(&eventBeforeTag, bytes, &line) }
    return finish(&line, hasEvent: hasEvent) ? line : nil
  }

  /// Whether a line of a file's first bytes identifies the format.
  ///
  /// - Parameter key: a key that every such line has, with its quotation marks; lines without it are not parsed.
  static func recognizes(_ prefix: Span<UInt8>, byKey key: StaticString) -> Bool {
    lazy var scanner = Self(symbols: TraceSymbols())
    var start = 0
    while let found = Platform.firstOffset(of: key, in: prefix.extracting(start...)) {
      var begin = start + found
      var end = start + found
      while begin > start, prefix[begin - 1] != UInt8(ascii: "\n") { begin -= 1 }
      while end < prefix.count, prefix[end] != UInt8(ascii: "\n") { end += 1 }
      if let line = try? scanner.scan(prefix.extracting(begin..<end)), line.identifiesFormat { return true }
      start = end
    }
    return false
  }
}

extension TraceSymbols {
  /// The server that a JSON string names.
  func server(_ name: JSONString, in bytes: Span<UInt8>) -> ServerID {
    name.withUTF8(in: bytes) { server($0) }
  }
}
