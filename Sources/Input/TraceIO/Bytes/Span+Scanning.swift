import TraceEvents

/// Small searches that all readers of text share.
extension Span<UInt8> {
  /// The byte at an offset, or 0 outside the span.
  @inlinable package func byte(_ offset: Int) -> UInt8 { offset >= 0 && offset < count ? self[offset] : 0 }

  @inlinable package func matches(_ text: StaticString, at start: Int = 0) -> Bool {
    guard start >= 0, start + text.utf8CodeUnitCount <= count else { return false }
    for i in 0..<text.utf8CodeUnitCount where self[start + i] != text.utf8Start[i] { return false }
    return true
  }

  /// Whether all bytes are spaces or visible ASCII characters.
  @inline(never)
  package var isPrintableASCII: Bool {
    var highest: UInt8 = 0
    // The compiler turns this loop into vector instructions.
    for i in indices { highest = Swift.max(highest, self[unchecked: i] &- 0x20) }
    return highest < 0x5f
  }

  /// Whether the bytes begin with a text that is given in lower case.
  func matchesIgnoringCase(_ text: StaticString) -> Bool {
    guard text.utf8CodeUnitCount <= count else { return false }
    for i in 0..<text.utf8CodeUnitCount where self[i].lowercased != text.utf8Start[i] { return false }
    return true
  }

  /// The offset of the first occurrence of a character among the next `limit` bytes.
  package func offset(of character: Unicode.Scalar, from start: Int = 0, limit: Int = .max) -> Int? {
    guard start < count else { return nil }
    let rest = extracting(start..<count).extracting(first: limit)
    let byte = UInt8(truncatingIfNeeded: character.value)
    return rest.withUnsafeBytes { Platform.firstOffset(of: byte, in: $0) }.map { start + $0 }
  }

  /// The offset of the first occurrence of a phrase, which must not be empty.
  package func offset(ofPhrase phrase: [UInt8], from start: Int = 0) -> Int? {
    var position = start
    while let found = offset(of: Unicode.Scalar(phrase[0]), from: position) {
      if Platform.bytes(extracting(found...), beginWith: phrase.span) { return found }
      position = found + 1
    }
    return nil
  }

  package func contains(phrase: [UInt8]) -> Bool { offset(ofPhrase: phrase) != nil }

  package var newlineCount: Int {
    var lines = 0
    var position = 0
    while let newline = offset(of: "\n", from: position) {
      lines = lines + 1
      position = newline + 1
    }
    return lines
  }

  /// The offset of the first byte from `start` on that fails a test.
  @inlinable package func skipping(from start: Int, while test: (UInt8) -> Bool) -> Int {
    var end = start
    while end < count, test(self[end]) { end += 1 }
    return end
  }

  /// The offset after the last byte before `end` that fails a test.
  @inlinable package func skippingBack(from end: Int, while test: (UInt8) -> Bool) -> Int {
    var start = end
    while start > 0, test(self[start - 1]) { start -= 1 }
    return start
  }

  /// The value of the decimal digits in a range; nil for anything else and on overflow.
  func decimal(_ range: Range<Int>) -> Int64? {
    guard !range.isEmpty, range.count <= 19, range.upperBound <= count else { return nil }
    var value: UInt64 = 0
    for i in range {
      guard self[i].isDigit else { return nil }
      value = value * 10 + UInt64(self[i] - UInt8(ascii: "0"))
    }
    return Int64(exactly: value)
  }
}

extension UInt8 {
  var isWhiteSpace: Bool { self == 0x20 || self == 0x0a || self == 0x0d || self == 0x09 }

  @inlinable package func `is`(_ character: Unicode.Scalar) -> Bool {
    self == UInt8(truncatingIfNeeded: character.value)
  }
}
