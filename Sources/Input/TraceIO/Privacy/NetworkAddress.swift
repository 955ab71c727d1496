import TraceEvents

/// An IP address in a text.
///
/// Pseudonyms are addresses too, so that redacted lines can still be read as logs. They come from ranges that no host uses:
/// 240.0.0.0/8 (RFC 1112 §4) and 100::/64 (RFC 6666).
struct NetworkAddress {
  let range: Range<Int>
  let isVersion6: Bool

  /// Recognizes the address that begins at an offset.
  init?(at start: Int, in text: ScannedText) {
    guard text.has(oneOf: ".:", at: text.end(from: start) { $0 < start + 4 && text[$0].isHexadecimal }) else {
      return nil
    }
    if let end = Self.endOfVersion4(at: start, in: text) {
      range = start..<end
      isVersion6 = false
    } else if let end = Self.endOfVersion6(at: start, in: text) {
      range = start..<end
      isVersion6 = true
    } else {
      return nil
    }
  }

  /// Whether an address means the same on every machine, or is a pseudonym.
  static func isKept(_ address: String) -> Bool {
    ["127.0.0.1", "0.0.0.0"].contains(address) || address.hasPrefix("240.") || address.hasPrefix("100::")
  }

  func pseudonym(_ number: Int) -> String {
    isVersion6
      ? "100::" + (number > 0xffff ? String(number >> 16, radix: 16) + ":" : "")
        + String(number & 0xffff, radix: 16)
      : "240.\(number >> 16).\(number >> 8 & 0xff).\(number & 0xff)"
  }

  private static func endOfVersion4(at start: Int, in text: ScannedText) -> Int? {
    var offset = start
    for part in 0..<4 {
      let end = text.end(from: offset) { text[$0].isDigit }
      guard (1...3).contains(end - offset), (offset..<end).reduce(0, { $0 * 10 + Int(text[$1] & 15) }) < 256
      else { return nil }
      if part == 3 { return end }
      guard text.has(oneOf: ".", at: end) else { return nil }
      offset = end + 1
    }
    return nil
  }

  private static func endOfVersion6(at start: Int, in text: ScannedText) -> Int? {
    var offset = start
    var groups = 0
    var isCompressed = false
    var end = start
    while groups < 8 {
      let groupEnd = text.end(from: offset) { text[$0].isHexadecimal }
      guard (1...4).contains(groupEnd - offset), !text[groupEnd].isAlphanumeric,
        endOfVersion4(at: offset, in: text) == nil
      else { break }
      groups = groups + 1
      end = groupEnd
      guard text.has(oneOf: ":", at: end) else { break }
      let isGap = !isCompressed && text.has("::", at: end)
      isCompressed = isCompressed || isGap
      offset = end + (isGap ? 2 : 1)
    }
    // A digit distinguishes an address from a path in C++ or Rust, such as `db::add`.
    guard groups == 8 || isCompressed && groups >= 2, text.bytes[start..<end].contains(where: \.isDigit),
      groups == 8 || (start..<end).contains(where: { text.has("::", at: $0) })
    else { return nil }
    return end
  }
}
