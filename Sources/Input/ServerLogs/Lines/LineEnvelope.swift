import TraceEvents
import TraceIO

/// Finds a log line inside the text that a person has put around it.
///
/// Pasted text has prefixes that no `LinePrefix` describes (spaces, `> `, quotation marks, host names, `Line 12: `), so every word
/// start is tried.
enum LineEnvelope {
  static var lengthMaximum: Int { LinePrefix.lengthMaximum }

  /// The timestamp at the start of a collector's prefix.
  static func time(of whole: Span<UInt8>) -> UInt64? {
    (Timestamp.readFixedWidth(whole) ?? Template.date(in: whole, at: 0)).map {
      UInt64(bitPattern: $0.nanoseconds)
    }
  }

  /// The offset of the next word after `start` whose first byte is in `openings`.
  static func nextWord(of line: Span<UInt8>, after start: Int, openings: ByteSet) -> Int? {
    for i in start + 1..<max(start + 1, min(line.count, lengthMaximum)) where openings.contains(line[i]) {
      if !isPartOfWord(line[i - 1]) || isAfterColour(line, i) { return i }
    }
    return nil
  }

  /// The end of a line without trailing whitespace, colour codes, and a closing quote that matches the one before `start`.
  static func end(of line: Span<UInt8>, from start: Int = 0) -> Int {
    var end = line.count
    while end > start {
      switch line[end - 1] {
      case UInt8(ascii: " "), UInt8(ascii: "\t"): end -= 1
      case UInt8(ascii: "m"):
        guard let escape = startOfColour(line, endingAt: end), escape >= start else { return end }
        end = escape
      case UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "`"):
        guard start > 0, line[start - 1] == line[end - 1] else { return end }
        end -= 1
      default: return end
      }
    }
    return end
  }

  static func isPartOfWord(_ byte: UInt8) -> Bool { byte.isAlphanumeric || byte >= 0x80 }

  private static func isAfterColour(_ line: Span<UInt8>, _ i: Int) -> Bool {
    line[i - 1] == UInt8(ascii: "m") && startOfColour(line, endingAt: i) != nil
  }

  /// The start of `ESC [ digits m`; copied text has often lost the ESC.
  private static func startOfColour(_ line: Span<UInt8>, endingAt end: Int) -> Int? {
    var i = end - 2
    while i > 0, line[i].isDigit || line[i] == UInt8(ascii: ";") { i -= 1 }
    guard i >= 0, i < end - 2, line[i] == UInt8(ascii: "[") else { return nil }
    return i > 0 && line[i - 1] == 0x1b ? i - 1 : i
  }
}

extension Span<UInt8> {
  /// The first offset of a byte within the first `limit` bytes.
  func firstIndex(of byte: UInt8, before limit: Int) -> Int? {
    for i in 0..<Swift.min(count, limit) where self[i] == byte { return i }
    return nil
  }
}
