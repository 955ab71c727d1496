import TraceEvents

/// Prepares the lines of one file for quoting, and masks the secrets that span several lines.
package struct QuotedLines {
  /// How many more lines can belong to a key whose first line was seen.
  private var keyLinesLeft = 0

  /// A key of 8,192 bits has about 100 lines.
  private static let keyLineMaximum = 128

  /// The latest lines, from the beginning of a term or a block in which a later line may hold a secret.
  private var context: [UInt8] = []
  private static let contextMaximum = 2048
  private static let openings: [StaticString] = [
    "amqp_params_", "<<0,", "connection.start_ok", "jetstream {", "jetstream: {", "jetstream = {",
    "\"jetstream\": {",
  ]

  /// The end of the latest line, if that is a name which announces a secret.
  private var name: [UInt8] = []
  private static let nameMaximum = 64
  private static let messageKeys: [StaticString] = [
    "\"log\":\"", "\"MESSAGE\":\"", "\"message\":\"", "\"line\":\"",
  ]

  /// A line affects at most this many of the lines after it.
  package static var reach: Int { max(keyLineMaximum, contextMaximum) }

  /// For each shape, whether its lines have no secret and announce none.
  private var plainShapes = RecentShapes<Bool>()

  /// Set once the header of a table has been seen.
  private var cells: SecretCells?
  /// How many more lines may be that header.
  private var headerLinesLeft = 10

  package init() {}

  /// Whether the next line may affect all later ones, so that it must not be left out.
  package var awaitsHeader: Bool { headerLinesLeft > 0 }

  /// Forgets the earlier lines, because the next one is out of their reach.
  package mutating func skipFar() {
    guard !isIdle else { return }
    keyLinesLeft = 0
    context = []
    name = []
  }

  private var isIdle: Bool { keyLinesLeft == 0 && context.isEmpty && name.isEmpty }

  /// Whether a line is shown as it is, and has no effect on those after it.
  private mutating func isPlain(_ line: Span<UInt8>) -> Bool {
    isIdle && !awaitsHeader && cells == nil
      && plainShapes.value(for: line) { Self.isPlainWithAnyDigits(line) }
  }

  private static func isPlainWithAnyDigits(_ line: Span<UInt8>) -> Bool {
    // In an escape and in an Erlang binary, digits stand for other characters.
    let encodings: [StaticString] = ["\\u", "\\x", "&#", "<<"]
    guard encodings.allSatisfy({ Platform.firstOffset(of: $0, in: line) == nil }) else { return false }
    guard line.offset(of: "%", from: 0) == nil else { return false }
    var trial = QuotedLines()
    trial.headerLinesLeft = 0
    trial.skip(line)
    return trial.isIdle && SecretMask.recognizedRanges(in: line.copied).isEmpty
  }

  /// Records a line that is not quoted.
  package mutating func skip(_ line: Span<UInt8>) {
    if awaitsHeader {
      cells = SecretCells(header: line)
      headerLinesLeft = cells == nil ? headerLinesLeft - 1 : 0
    }
    let message = line.extracting(Self.message(in: line))
    extendContext(message)
    if !message.isEmpty { name = Self.announcement(atEndOf: message) }
    keyLinesLeft = max(keyLinesLeft - 1, 0)
    guard Platform.firstOffset(of: "PRIVATE KEY", in: line) != nil else { return }
    let isOpen =
      Platform.firstOffset(of: "-----BEGIN", in: line) != nil
      && Platform.firstOffset(of: "-----END", in: line) == nil
    keyLinesLeft = isOpen ? Self.keyLineMaximum : 0
  }

  private mutating func extendContext(_ line: Span<UInt8>) {
    var opening = -1
    for text in Self.openings { opening = max(opening, Platform.firstOffset(of: text, in: line) ?? -1) }
    if opening >= 0 { context = [] } else if context.isEmpty { return }
    context += line.copied[max(opening, 0)...] + [UInt8(ascii: "\n")]
    if context.count > Self.contextMaximum { context = [] }
  }

  /// The program's own text in a collector's JSON, without the blanks around it; otherwise the whole line.
  private static func message(in line: Span<UInt8>) -> Range<Int> {
    var start = 0
    var end = line.count
    for key in messageKeys where line.byte(0).is("{") && start == 0 {
      guard let offset = Platform.firstOffset(of: key, in: line) else { continue }
      start = offset + key.utf8CodeUnitCount
      end = offset + key.utf8CodeUnitCount
      while end < line.count, !line[end].is("\"") {
        end = min(end + (line[end].is("\\") ? 2 : 1), line.count)
      }
      if end - start >= 2, line.matches("\\n", at: end - 2) { end -= 2 }
    }
    while start < end, line[start].isWhiteSpace { start += 1 }
    while start < end, line[end - 1].isWhiteSpace { end -= 1 }
    return start..<end
  }

  /// The last words of a message such as `password:`, whose value follows on the next line; otherwise empty.
  private static func announcement(atEndOf message: Span<UInt8>) -> [UInt8] {
    // YAML announces a block with `|`.
    let message = message.extracting(droppingLast: message.matches(": |", at: message.count - 3) ? 2 : 0)
    guard message.count > 0, message[message.count - 1].isOne(of: ":=>") else { return [] }
    let name = message.extracting(last: nameMaximum).copied + [UInt8(ascii: " ")]
    return SecretMask.ranges(in: name + "s3cr3tValue".utf8).last?.lowerBound == name.count ? name : []
  }

  private func maskedInContext(_ line: [UInt8]) -> [UInt8] {
    let before = context.isEmpty ? name : context
    let message = Self.message(in: line.span)
    let isValue = !line[message].contains(UInt8(ascii: " ")) || line[message.lowerBound].isOne(of: "\"'\\<")
    guard !before.isEmpty, !context.isEmpty || isValue else { return line }
    let shift = message.lowerBound - before.count
    let ranges = SecretMask.ranges(in: before + line[message]).filter { $0.lowerBound >= before.count }
    return ScannedText(line).applying(
      ranges.map { ($0.lowerBound + shift..<$0.upperBound + shift, SecretMask.mark) })
  }

  package mutating func quotation(of line: Span<UInt8>) -> [UInt8] {
    if isPlain(line) {
      let bytes = line.copied
      let hasKnownSecret = SecretMask.maskedByValue(bytes) != bytes
      return hasKnownSecret ? Redaction.quotation(bytes) : Redaction.quotation(masked: bytes)
    }
    let text = ScannedText(maskedInContext(cells?.masked(line.copied) ?? line.copied))
    skip(line)
    guard keyLinesLeft > 0, Platform.firstOffset(of: "-----BEGIN", in: line) == nil else {
      return Redaction.quotation(text.bytes)
    }
    // A logger may have put its prefix before each line of the key, or wrapped each in JSON.
    let end = text.end(from: 0) { !text.has("\\n\"", at: $0) }
    var start = end
    while text[start - 1].isAlphanumeric || text.has(oneOf: "+/=", at: start - 1) { start -= 1 }
    return Redaction.quotation(start < end ? text.applying([(start..<end, SecretMask.mark)]) : text.bytes)
  }
}
