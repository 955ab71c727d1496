import TraceEvents

/// Remembers what was found in recent lines by their shapes, because most lines of a log differ only in their digits.
package struct RecentShapes<Value> {
  private var shapes = ShapeTable()
  private var values: [Value?] = []

  package init() {}

  /// What `find` has returned for a recent text that is equal but for the values of its digits, or else for this one.
  @inline(__always)
  package mutating func value(for text: Span<UInt8>, find: () -> Value) -> Value {
    guard let slot = shapes.enter(text) else { return find() }
    if values.isEmpty { values = Array(repeating: nil, count: ShapeTable.slotCount) }
    if slot.isKnown, let value = values[slot.number] { return value }
    let value = find()
    values[slot.number] = value
    return value
  }
}

/// Texts with each digit replaced by 0, one in each slot.
///
/// A text may be in either of two slots, so that two frequent ones with the same hash do not keep replacing each other.
package struct ShapeTable {
  package static var slotCount: Int { 1024 }
  private static var lengthMaximum: Int { 2048 }
  /// The texts before the table is allocated, which an input of many short files would not repay.
  private static var warmUp: Int { 32 }

  private var slots: [[UInt64]] = []
  /// For each slot, the value of `textCount` at which its text was entered.
  private var entryTimes: [Int] = []
  private var words: [UInt64] = []
  private var textCount = 0

  /// Puts the shape of a text into its slot, and says whether it was there already; nil if it is not kept.
  @inline(never)
  package mutating func enter(_ text: Span<UInt8>) -> (number: Int, isKnown: Bool)? {
    textCount += 1
    guard text.count >= 8, text.count <= Self.lengthMaximum, textCount > Self.warmUp else { return nil }
    if slots.isEmpty {
      slots = Array(repeating: [], count: Self.slotCount)
      entryTimes = Array(repeating: 0, count: Self.slotCount)
      words = Array(repeating: 0, count: Self.lengthMaximum / 8 + 2)
    }
    let count = text.count / 8 + 2
    let first = Int(fillWords(with: text).mixed % UInt64(Self.slotCount))
    let second = first ^ 1
    if holdsWords(slots[first], count: count) { return (first, true) }
    if holdsWords(slots[second], count: count) { return (second, true) }
    let number = entryTimes[first] <= entryTimes[second] ? first : second
    entryTimes[number] = textCount
    slots[number].removeAll(keepingCapacity: true)
    slots[number].append(contentsOf: words[..<count])
    return (number, false)
  }

  /// Writes the shape and then its length, and returns a hash; the last word overlaps the one before it.
  private mutating func fillWords(with text: Span<UInt8>) -> UInt64 {
    text.withUnsafeBytes { bytes in
      words.withUnsafeMutableBufferPointer { words in
        var hash = UInt64(bytes.count)
        for i in 0...bytes.count / 8 {
          let word = bytes.loadUnaligned(fromByteOffset: min(8 &* i, bytes.count &- 8), as: UInt64.self)
          words[i] = Self.withZeroDigits(word)
          hash = hash &* 33 &+ words[i]
        }
        words[bytes.count / 8 + 1] = UInt64(bytes.count)
        return hash
      }
    }
  }

  private func holdsWords(_ slot: [UInt64], count: Int) -> Bool {
    guard slot.count == count else { return false }
    let kept = slot.span
    let words = words.span
    var difference: UInt64 = 0
    for i in 0..<count { difference |= kept[unchecked: i] ^ words[unchecked: i] }
    return difference == 0
  }

  @inline(__always)
  private static func withZeroDigits(_ word: UInt64) -> UInt64 {
    // A digit becomes its value, and only a value below 10 stays below 0x80 when 0x76 is added.
    let values = word ^ 0x3030_3030_3030_3030
    let sums = (values & 0x7f7f_7f7f_7f7f_7f7f) &+ 0x7676_7676_7676_7676
    let digits = (~(sums | values) & 0x8080_8080_8080_8080) >> 7
    return word & ~(digits &* 0x0f)
  }
}
