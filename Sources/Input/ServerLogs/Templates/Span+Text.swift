import TraceEvents
import TraceIO

/// Scans for the end of a placeholder's text.
extension Span<UInt8> {
  @inline(__always)
  func endOfDigits(from start: Int) -> Int {
    var end = start
    while end < count, self[end].isDigit { end += 1 }
    return end
  }

  @inline(__always)
  func endOfHexadecimal(from start: Int) -> Int {
    var end = start
    while end < count, self[end].isHexadecimal { end += 1 }
    return end
  }

  /// The offset of the next space, or the end.
  @inline(__always)
  func endOfWord(from start: Int) -> Int {
    var end = start
    while end < count, self[end] != UInt8(ascii: " ") { end += 1 }
    return end
  }

  /// The first offset of a byte in a range, which must lie within the span.
  @inline(__always)
  func firstIndex(of byte: UInt8, in range: ClosedRange<Int>) -> Int? {
    withUnsafeBufferPointer { bytes in
      let part = UnsafeRawBufferPointer(
        start: bytes.baseAddress.map { $0 + range.lowerBound }, count: range.count)
      return Platform.firstOffset(of: byte, in: part).map { range.lowerBound + $0 }
    }
  }

  func has(_ bytes: [UInt8], at start: Int) -> Bool {
    guard start + bytes.count <= count else { return false }
    for i in bytes.indices where self[start + i] != bytes[i] { return false }
    return true
  }

  /// The end of a list element: digits for numeric types, otherwise anything except separators and brackets.
  func endOfElement(_ element: PlaceholderType.Element, from start: Int) -> Int {
    switch element {
    case .int, .decimalAsHex: return endOfDigits(from: start)
    case .hex: return endOfHexadecimal(from: start)
    case .word, .quoted, .text, .rest, .date, .seconds, .milliseconds, .microseconds, .nanoseconds, .duration,
      .table:
      var end = start
      while end < count, self[end] >= UInt8(ascii: " "), !isSeparator(self[end]), !isBracket(self[end]) {
        end += 1
      }
      return end
    }
  }

  func endOfSeparator(from start: Int) -> Int {
    var end = start
    while end < count, isSeparator(self[end]) { end += 1 }
    return end
  }

  private func isSeparator(_ byte: UInt8) -> Bool { byte == UInt8(ascii: " ") || byte == UInt8(ascii: ",") }

  private func isBracket(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "("), UInt8(ascii: ")"), UInt8(ascii: "["), UInt8(ascii: "]"), UInt8(ascii: "{"),
      UInt8(ascii: "}"):
      true
    default: false
    }
  }
}
