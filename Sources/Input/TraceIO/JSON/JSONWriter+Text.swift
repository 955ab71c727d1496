import TraceEvents

extension JSONWriter {
  mutating func appendQuoted(_ text: String) {
    var text = text
    text.withUTF8 { appendQuoted(Span(_unsafeElements: $0)) }
  }

  mutating func appendQuoted(_ text: Span<UInt8>) {
    bytes.append(UInt8(ascii: "\""))
    // A line of JSON has an escape every few bytes, so pieces are collected on the stack.
    let escapes = options.escapesHTML ? Self.escapes | Self.htmlEscapes : Self.escapes
    withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 6 * Self.pieceLength) { piece in
      for start in stride(from: 0, to: text.count, by: Self.pieceLength) {
        var count = 0
        for i in start..<min(start + Self.pieceLength, text.count) {
          let byte = text[unchecked: i]
          let isEscaped = (byte < 64 ? 1 : 0) & (escapes &>> UInt64(byte)) != 0 || byte == UInt8(ascii: "\\")
          piece[count] = byte
          count &+= isEscaped ? Self.writeEscape(of: byte, to: piece.extracting(count...)) : 1
        }
        bytes.append(contentsOf: piece.extracting(..<count))
      }
    }
    bytes.append(UInt8(ascii: "\""))
  }

  /// Appends a number in decimal.
  mutating func appendDigits(_ value: UInt64) {
    guard value >= 10 else { return bytes.append(UInt8(ascii: "0") + UInt8(value)) }
    var divisor: UInt64 = 1
    while value / divisor >= 10 { divisor *= 10 }
    while divisor > 0 {
      bytes.append(UInt8(ascii: "0") + UInt8(truncatingIfNeeded: value / divisor % 10))
      divisor /= 10
    }
  }

  private static var pieceLength: Int { 160 }
  /// One bit for each byte below 64 that is escaped: the control characters and the quotation mark.
  private static var escapes: UInt64 { 0xffff_ffff | 1 << 0x22 }
  /// The same for `&`, `<` and `>`.
  private static var htmlEscapes: UInt64 { 1 << 0x26 | 1 << 0x3c | 1 << 0x3e }

  /// Writes at most six bytes, and returns their number.
  @inline(__always)
  private static func writeEscape(of byte: UInt8, to place: UnsafeMutableBufferPointer<UInt8>) -> Int {
    place[0] = UInt8(ascii: "\\")
    switch byte {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"): place[1] = byte
    case 0x08: place[1] = UInt8(ascii: "b")
    case 0x09: place[1] = UInt8(ascii: "t")
    case 0x0a: place[1] = UInt8(ascii: "n")
    case 0x0c: place[1] = UInt8(ascii: "f")
    case 0x0d: place[1] = UInt8(ascii: "r")
    default:
      place[1] = UInt8(ascii: "u")
      place[2] = UInt8(ascii: "0")
      place[3] = UInt8(ascii: "0")
      place[4] = (byte >> 4).hexadecimalDigit
      place[5] = (byte & 0xf).hexadecimalDigit
      return 6
    }
    return 2
  }
}
