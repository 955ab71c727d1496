/// Fast paths for the text that programs usually write.
///
/// Each consumes nothing if it does not apply, and the general method then gives the result or the error. The keys of a table
/// that is passed to them must need no escapes.
extension JSONScanner {
  /// Consumes the next key with its colon if it is in the table, and returns its number.
  @inline(__always)
  package mutating func knownKey(in table: KeyNumbers, _ bytes: Span<UInt8>) -> Int? {
    var offset = position
    if !isAtFirst {
      guard offset < bytes.count &- 1, bytes[offset] == UInt8(ascii: ",") else { return nil }
      offset &+= bytes[offset &+ 1] == UInt8(ascii: " ") ? 2 : 1
    }
    guard let (number, end) = table.number(quotedAt: offset, in: bytes), end < bytes.count,
      bytes[end] == UInt8(ascii: ":")
    else { return nil }
    position = end &+ 1
    isAtFirst = false
    return number
  }

  /// Consumes a string if it is in the table, and returns its number.
  @inline(__always)
  package mutating func knownString(in table: KeyNumbers, _ bytes: Span<UInt8>) -> Int? {
    _ = skipWhiteSpace(bytes)
    guard let (number, end) = table.number(quotedAt: position, in: bytes) else { return nil }
    position = end
    return number
  }

  /// Consumes an object if its text is that of one that was scanned before at the same depth.
  package mutating func skipObject(_ text: Span<UInt8>, _ bytes: Span<UInt8>) -> Bool {
    guard !text.isEmpty, Platform.bytes(bytes.extracting(position...), beginWith: text) else { return false }
    position += text.count
    return true
  }
}
