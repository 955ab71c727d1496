extension JSONWriter {
  mutating func appendQuoted(_ text: String) {
    var text = text
    text.withUTF8 { appendQuoted(Span(_unsafeElements: $0)) }
  }

  mutating func appendQuoted(_ text: Span<UInt8>) {
    bytes.append(UInt8(ascii: "\""))
    // A line of JSON has an escape every few bytes, so pieces are collected on the stack.
    withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 512) { piece in
      var count = 0
      for i in text.indices {
        if needsEscape(text[i]) {
          count += Self.writeEscape(of: text[i], to: piece.extracting(count...))
        } else {
          piece[count] = text[i]
          count += 1
        }
        guard count + 6 > piece.count || i == text.count - 1 else { continue }
        bytes.append(contentsOf: piece.extracting(..<count))
        count = 0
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

  private func needsEscape(_ byte: UInt8) -> Bool {
    switch byte {
    case 0x00..<0x20, UInt8(ascii: "\""), UInt8(ascii: "\\"): true
    case UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "&"): options.escapesHTML
    default: false
    }
  }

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
      (place[1], place[2], place[3]) = (UInt8(ascii: "u"), UInt8(ascii: "0"), UInt8(ascii: "0"))
      (place[4], place[5]) = ((byte >> 4).hexadecimalDigit, (byte & 0xf).hexadecimalDigit)
      return 6
    }
    return 2
  }
}
