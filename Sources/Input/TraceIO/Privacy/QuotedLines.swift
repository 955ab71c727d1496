/// Prepares the lines of one file for quoting, and masks private keys that span several lines.
package struct QuotedLines {
  /// How many more lines can belong to a key whose first line was seen.
  private var keyLinesLeft = 0

  /// A key of 8,192 bits has about 100 lines.
  private static let keyLineMaximum = 128

  package init() {}

  /// Records a line that is not quoted.
  package mutating func skip(_ line: Span<UInt8>) {
    keyLinesLeft = max(keyLinesLeft - 1, 0)
    guard Platform.firstOffset(of: "PRIVATE KEY", in: line) != nil else { return }
    let isOpen =
      Platform.firstOffset(of: "-----BEGIN", in: line) != nil
      && Platform.firstOffset(of: "-----END", in: line) == nil
    keyLinesLeft = isOpen ? Self.keyLineMaximum : 0
  }

  package mutating func quotation(of line: Span<UInt8>) -> [UInt8] {
    skip(line)
    let text = ScannedText(line.copied)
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
