import LoggedErrors
import TraceEvents
import TraceIO

/// The message of an error line without its header, for any logger.
struct ErrorMessage {
  /// The number of bytes of a line that are examined.
  static let lengthMaximum = 4096
  /// The length of a quotation, in bytes.
  private static let quotationLength = 190
  private static let errorKeys: Set<String> = [
    "error", "err", "reason", "cause", "exception", "errormessage",
  ]
  /// The texts that precede a name, a key or a path that a user chose; see `searchable`.
  private static let dataMarkers: [StaticString] = [
    "key:\"", "range_end:\"", "key=", "name=", "path=", "url=", "/v1/kv/", "/v1/var/", "/registry/",
    "stream '",
    "consumer '", "queue '", "vhost '", "topic '", "user '", "for '",
  ]
  /// The keys that say where a line was logged, and not what happened.
  private static let headerKeys: Set<String> = [
    "level", "lvl", "severity", "levelname", "l", "caller", "logger", "module", "stacktrace", "stack", "file",
    "line", "target", "thread", "pid", "func", "source", "errorverbose", "filename", "line_number",
  ]

  /// MongoDB's keys for the time, the number of the message and the thread.
  private static let bookkeepingKeys: Set<String> = ["$date", "id", "ctx"]

  /// The message and the error, as a report quotes them.
  let text: [UInt8]
  /// The other values of a structured line, as `key=value` pairs.
  let fields: [UInt8]

  init(_ whole: Span<UInt8>, headerEnd: Int) {
    let line = whole.extracting(first: Self.lengthMaximum).copied
    if let keyed = Self.keys(of: whole, line), let parts = Self.parts(of: keyed) {
      (text, fields) = parts
    } else {
      let start = LineHeader.startOfMessage(in: line, after: min(headerEnd, line.count))
      text = Self.cleaned(Self.withoutLoggerName(line[start...]))
      fields = []
    }
  }

  private static func keys(of whole: Span<UInt8>, _ line: [UInt8]) -> KeyedLine? {
    if let brace = Platform.firstOffset(of: "{\"", in: line.span), whole.count <= 16 * lengthMaximum,
      let keyed = KeyedLine(object: whole.extracting(brace...))
    {
      // A console logger writes its message before the object.
      return keyed
    }
    let start =
      Platform.firstOffset(of: "level=", in: line.span) ?? Platform.firstOffset(of: "lvl=", in: line.span)
    return start.flatMap { KeyedLine(logfmt: Array(line[$0...])) }
  }

  private static func parts(of line: KeyedLine) -> (text: [UInt8], fields: [UInt8])? {
    guard let messageKey = line.messageKey else { return nil }
    var errors: [[UInt8]] = []
    var others: [[UInt8]] = []
    // The fields that the message speaks of, such as `peer-cluster-id` in "cluster ID mismatch", are the ones to quote.
    var mentioned: [[UInt8]] = []
    let topic = Array(String(decoding: line.value(of: messageKey) ?? [], as: UTF8.self).lowercased().utf8)
    for (key, value) in line.pairs where key != messageKey && !value.isEmpty && value[0] != UInt8(ascii: "{")
    {
      let path = path(of: key)
      guard let name = path.last, !headerKeys.contains(name), !KeyedLine.timeKeys.contains(key)
      else { continue }
      let field = Array(name.utf8) + [UInt8(ascii: "=")] + value
      let words = name.utf8.split(separator: UInt8(ascii: "-"))
      if words.count > 2, topic.span.contains(phrase: Array(words.suffix(2).joined(separator: " ".utf8))) {
        mentioned.append(field)
      }
      if name.hasPrefix("local") { continue }
      if errorKeys.contains(name) || path.count > 1 && errorKeys.contains(path[path.count - 2]) {
        errors.append(value)
      } else {
        others.append(field)
      }
    }
    let peers = mentioned.isEmpty ? [] : others.filter { $0.span.contains(phrase: Array("peer-id=".utf8)) }
    let ranked: [[UInt8]] = Array(mentioned.prefix(2)) + peers + mentioned + others
    let shown = errors.isEmpty ? Array(ranked.uniqued.prefix(3).prefix { $0.count <= 48 }) : []
    let message = ([line.value(of: messageKey) ?? []] + errors).joined(separator: ": ".utf8)
    let text = ([Array(message)] + shown).joined(separator: " ".utf8)
    let rest = others.filter { !shown.contains($0) }.joined(separator: " ".utf8)
    return (cleaned(Array(text)[...]), cleaned(Array(rest)[...]))
  }

  /// The names in a key such as `attr.@error`, in lowercase and without the `@`.
  private static func path(of key: String) -> [String] {
    let names = Array(key.lowercased().utf8).split(separator: UInt8(ascii: "."))
    return names.map { String(decoding: $0.drop { $0 == UInt8(ascii: "@") }, as: UTF8.self) }
  }

  /// Log4j's usual pattern ends with the logger's name, such as ` (org.apache.kafka.raft.KafkaRaftClient)`.
  private static func withoutLoggerName(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    guard let opening = text.lastIndex(of: UInt8(ascii: "(")), opening > text.startIndex + 1,
      text[opening - 1] == UInt8(ascii: " "), let closing = text[opening...].firstIndex(of: UInt8(ascii: ")"))
    else { return text }
    let name = text[(opening + 1)..<closing]
    let isName =
      name.count { $0 == UInt8(ascii: ".") } > 1 && name.first?.isLetter == true
      && name.allSatisfy { $0.isWordByte || ".$".utf8.contains($0) }
    return isName && (closing + 2 >= text.endIndex || text.last == UInt8(ascii: "]"))
      ? text[..<opening] : text
  }

  /// The text on one line, with quotation marks unescaped and whitespace collapsed.
  private static func cleaned(_ text: ArraySlice<UInt8>) -> [UInt8] {
    var result: [UInt8] = []
    for byte in text.prefix(lengthMaximum) {
      let isBlank = byte == UInt8(ascii: " ") || 0x09...0x0d ~= byte
      if isBlank, result.last ?? UInt8(ascii: " ") == UInt8(ascii: " ") { continue }
      while byte == UInt8(ascii: "\""), result.last == UInt8(ascii: "\\") { result.removeLast() }
      result.append(isBlank ? UInt8(ascii: " ") : byte)
    }
    if result.last == UInt8(ascii: " ") { result.removeLast() }
    return result
  }

  /// The text and the fields, which are searched for the table's keywords.
  var whole: [UInt8] { fields.isEmpty ? text : text + [UInt8(ascii: " ")] + fields }

  /// The same bytes with users' names, keys and paths blanked, so that a key named `oomkilled` does not match a cause.
  var searchable: [UInt8] {
    var bytes = whole
    let quotes = "\"'".utf8
    for marker in Self.dataMarkers {
      var start = 0
      while let offset = Platform.firstOffset(of: marker, in: bytes.span.extracting(start...)) {
        start += offset + marker.utf8CodeUnitCount
        let isOpening =
          start < bytes.count && bytes[start - 1] == UInt8(ascii: "=") && quotes.contains(bytes[start])
        if isOpening { start += 1 }
        let delimiter = quotes.contains(bytes[start - 1]) ? bytes[start - 1] : UInt8(ascii: " ")
        let end =
          bytes[start...].firstIndex(of: delimiter) ?? bytes[start...].firstIndex(of: UInt8(ascii: " "))
          ?? bytes.count
        for i in start..<end { bytes[i] = UInt8(ascii: "_") }
        start = end
      }
    }
    return bytes
  }

  /// The message without secrets; a long one keeps its first words and those around the range that matched.
  func quotation(around found: CauseTable.Match?) -> String {
    // Such an error often ends in the two values that do not match, so it gets twice the length.
    let length = (found?.cause.effect == .excludes ? 2 : 1) * Self.quotationLength
    let source = found.map { $0.range.upperBound > text.count } == true ? whole : text
    return quotation(of: source, around: found?.range, length: length, margins: (48, 36))
  }

  /// A longer quotation, with the fields that have a number or a path and that the message does not repeat.
  func fullQuotation(around found: CauseTable.Match?) -> String {
    let values = fields.split(separator: UInt8(ascii: " ")).filter { field in
      guard let sign = field.firstIndex(of: UInt8(ascii: "=")) else { return false }
      let value = field[(sign + 1)...]
      guard !Self.bookkeepingKeys.contains(String(decoding: field[..<sign], as: UTF8.self)) else {
        return false
      }
      return value.count > 2 && value.contains { $0.isDigit || $0.is("/") }
        && text.firstRange(of: value) == nil
    }
    let isInFields = found.map { $0.range.upperBound > text.count } == true
    let source = isInFields ? whole : text + values.flatMap { [UInt8(ascii: " ")] + $0 }
    return quotation(
      of: source, around: found?.range, length: 7 * Self.quotationLength / 4, margins: (70, 100))
  }

  /// - Parameter margins: the bytes that are kept at the start, and before the range.
  private func quotation(
    of source: [UInt8], around range: Range<Int>?, length: Int, margins: (head: Int, lead: Int)
  )
    -> String
  {
    let masked = SecretMask.masked(source)
    guard masked.count > length + length / 3 else {
      return String(decoding: masked, as: UTF8.self)
    }
    let words = masked.split(separator: UInt8(ascii: " "))
    let focus = range.flatMap { masked.firstRange(of: source[$0.clamped(to: source.indices)]) }
    /// The number of leading words that fit into `length` bytes.
    func fitting(_ words: some Sequence<ArraySlice<UInt8>>, _ length: Int) -> Int {
      var used = 0
      return words.prefix { word in
        used += word.count + 1
        return used <= length
      }.count
    }
    // An error names its cause last, so the end matters most if no words matched.
    let headCount = fitting(words, focus == nil ? length / 2 : margins.head)
    let room = length - words[..<headCount].reduce(0) { $0 + $1.count + 1 }
    var start = words.count - fitting(words.reversed(), room)
    if let focus, let first = words.firstIndex(where: { $0.endIndex > focus.lowerBound }), first < start {
      start = first - fitting(words[..<first].reversed(), margins.lead)
    }
    start = max(start, headCount)
    let end = start + fitting(words[start...], room)
    let gap = [ArraySlice("…".utf8)]
    let kept =
      words[..<headCount] + (start > headCount ? gap : []) + words[start..<end]
      + (end < words.count ? gap : [])
    return String(decoding: Array(kept.joined(separator: " ".utf8)), as: UTF8.self)
  }
}
