/// Numbers a fixed set of short keys from 0, and looks them up by bytes.
///
/// It uses open addressing, and compares the first 24 bytes as three words. It is not generic, so it is fast without inlining.
package struct KeyNumbers: Sendable {
  private let heads: [KeyHead]
  private let keys: [[UInt8]]
  /// The key's number plus 1, or 0 for a free slot; the count is a power of two.
  private let slots: [UInt16]

  /// The keys must be distinct, and at most 16,384.
  package init(_ names: [String]) {
    precondition(names.count <= 1 << 14, "a table of \(names.count) keys")
    var slotCount = 8
    while slotCount < names.count * 8 { slotCount *= 2 }
    var slots = [UInt16](repeating: 0, count: slotCount)
    var heads: [KeyHead] = []
    let keys = names.map { Array($0.utf8) }
    for key in keys {
      let head = KeyHead(key.span, key.indices)
      var slot = head.hash & (slotCount - 1)
      while slots[slot] != 0 {
        precondition(keys[Int(slots[slot]) - 1] != key, "a key occurs twice")
        slot = (slot + 1) & (slotCount - 1)
      }
      heads.append(head)
      slots[slot] = UInt16(heads.count)
    }
    self.heads = heads
    self.keys = keys
    self.slots = slots
  }

  /// Looks up a range of bytes.
  func number(_ bytes: Span<UInt8>, _ range: Range<Int>) -> Int? {
    number(for: KeyHead(bytes, range)) { number in
      if range.count <= KeyHead.length { return true }
      let key = keys[number]
      return Platform.bytes(bytes.extracting(range), beginWith: key.span)
    }
  }

  /// Looks up a scanned string, decoded if it has escapes.
  package func number(_ bytes: Span<UInt8>, _ string: JSONString) -> Int? {
    guard string.hasEscapes else { return number(bytes, string.range) }
    let decoded = string.utf8(in: bytes)
    return number(decoded.span, 0..<decoded.count)
  }

  /// Looks up the bytes between the quotation mark at an offset and the next one, and returns the offset after that.
  ///
  /// Nil does not prove that the string is no key: it may be long, have escapes, or be near the end of the bytes.
  @inline(__always)
  func number(quotedAt offset: Int, in bytes: Span<UInt8>) -> (number: Int, end: Int)? {
    guard let head = KeyHead(quotedAt: offset, in: bytes),
      let number = number(for: head, where: { _ in true })
    else {
      return nil
    }
    return (number, offset &+ head.count &+ 2)
  }

  @inline(__always)
  private func number(for head: KeyHead, where restMatches: (Int) -> Bool) -> Int? {
    let mask = slots.count &- 1
    var slot = head.hash & mask
    while case let number = Int(slots[slot]) &- 1, number >= 0 {
      if heads[number] == head, restMatches(number) { return number }
      slot = (slot &+ 1) & mask
    }
    return nil
  }
}

/// The length of a key and its first bytes, the first byte lowest; missing bytes are 0.
private struct KeyHead: Equatable, Sendable {
  static var length: Int { 24 }

  private(set) var count: Int
  private var first: UInt64 = 0
  private var second: UInt64 = 0
  private var third: UInt64 = 0

  @inline(__always)
  init(_ bytes: Span<UInt8>, _ range: Range<Int>) {
    count = range.count
    first = Self.word(bytes, range.lowerBound, count)
    if count > 8 { second = Self.word(bytes, range.lowerBound + 8, count - 8) }
    if count > 16 { third = Self.word(bytes, range.lowerBound + 16, count - 16) }
  }

  /// Nil unless there is a quotation mark at the offset, and another one within the next 24 bytes.
  @inline(__always)
  init?(quotedAt offset: Int, in bytes: Span<UInt8>) {
    guard offset >= 0, offset < bytes.count &- Self.length, bytes[offset] == UInt8(ascii: "\"") else {
      return nil
    }
    count = 0
    first =
      bytes.bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: offset &+ 1, as: UInt64.self).littleEndian
    if Self.cutAtQuote(&first, count: &count) { return }
    second =
      bytes.bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: offset &+ 9, as: UInt64.self).littleEndian
    if Self.cutAtQuote(&second, count: &count) { return }
    third =
      bytes.bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: offset &+ 17, as: UInt64.self).littleEndian
    if !Self.cutAtQuote(&third, count: &count) { return nil }
  }

  @inline(__always)
  var hash: Int {
    let folded = first ^ second &* 31 ^ third &<< 3
    return Int(truncatingIfNeeded: (folded &* 0x9e37_79b9_7f4a_7c15) &>> 44)
  }

  /// Clears a word from its first quotation mark on and counts the bytes that are left; false if it has none.
  @inline(__always)
  private static func cutAtQuote(_ word: inout UInt64, count: inout Int) -> Bool {
    let ones: UInt64 = 0x0101_0101_0101_0101
    let others = word ^ (ones &* UInt64(UInt8(ascii: "\"")))
    let quotes = (others &- ones) & ~others & (ones &* 0x80)
    count &+= quotes.trailingZeroBitCount &>> 3
    guard quotes != 0 else { return false }
    word &= (quotes ^ (quotes &- 1)) &>> 8
    return true
  }

  /// Packs the first eight or fewer of `count` bytes into a word.
  @inline(__always)
  private static func word(_ bytes: Span<UInt8>, _ offset: Int, _ count: Int) -> UInt64 {
    if offset + 8 <= bytes.count {
      let word = bytes.bytes.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self).littleEndian
      return count >= 8 ? word : word & ((1 &<< UInt64(count * 8)) &- 1)
    }
    var word: UInt64 = 0
    for i in 0..<count { word |= UInt64(bytes[offset + i]) << UInt64(i * 8) }
    return word
  }
}
