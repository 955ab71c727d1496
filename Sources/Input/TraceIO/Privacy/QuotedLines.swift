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

  /// A line affects at most this many of the lines after it.
  package static var reach: Int { max(keyLineMaximum, contextMaximum) }

  package init() {}

  /// Records a line that is not quoted.
  package mutating func skip(_ line: Span<UInt8>) {
    extendContext(line)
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

  private func maskedInContext(_ line: [UInt8]) -> [UInt8] {
    guard case let start = context.count, start > 0 else { return line }
    let ranges = SecretMask.ranges(in: context + line).filter { $0.lowerBound >= start }
    return ScannedText(line).applying(
      ranges.map { ($0.lowerBound - start..<$0.upperBound - start, SecretMask.mark) })
  }

  package mutating func quotation(of line: Span<UInt8>) -> [UInt8] {
    let text = ScannedText(maskedInContext(line.copied))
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
