import TraceEvents

/// A position in the text of a timestamp, with the steps that consume digits and words without allocating.
///
/// A step that returns nil may leave the position anywhere; wrap it in `attempt` to go back. Bytes beyond the end read as 0.
/// `TimestampScanner` and the types of its parts use it. Tested by `TimestampTests`.
struct TimeCursor {
  private let text: UnsafeBufferPointer<UInt8>
  var position: Int

  init(_ text: UnsafeBufferPointer<UInt8>, at start: Int) {
    self.text = text
    position = start
  }

  /// A cursor at the same position, whose text ends after a number of further bytes.
  func limited(to count: Int) -> TimeCursor {
    TimeCursor(UnsafeBufferPointer(rebasing: text[..<(position + count)]), at: position)
  }

  /// Runs a step, and returns to the current position if it fails.
  @inline(__always)
  mutating func attempt<Value>(_ step: (inout Self) -> Value?) -> Value? {
    let start = position
    let value = step(&self)
    if value == nil { position = start }
    return value
  }

  /// The byte at a distance from the position.
  @inline(__always)
  subscript(distance: Int) -> UInt8 { byte(at: position + distance) }

  @inline(__always)
  var next: UInt8 { byte(at: position) }

  /// The value of two digits at a distance from the position.
  @inline(__always)
  func pair(at distance: Int) -> Int? {
    let tens = self[distance] &- UInt8(ascii: "0")
    let ones = self[distance + 1] &- UInt8(ascii: "0")
    guard tens <= 9, ones <= 9 else { return nil }
    return Int(tens) * 10 + Int(ones)
  }

  var digitCount: Int {
    var end = position
    while byte(at: end).isDigit { end += 1 }
    return end - position
  }

  var letterCount: Int {
    var end = position
    while (byte(at: end) | 0x20) &- UInt8(ascii: "a") < 26 { end += 1 }
    return end - position
  }

  /// Whether the word ends here; the host names `pm-1` and `z3` continue after what looks like part of a time.
  var isAtEndOfWord: Bool {
    let following = next.isOne(of: "-_.") ? self[1] : next
    return !following.isLetter && !following.isDigit
  }

  /// The next bytes, which must lie within the text.
  func bytes(_ count: Int) -> some Sequence<UInt8> { text[position..<position + count] }

  mutating func skip(byte: UInt8) -> Bool {
    guard next == byte else { return false }
    position += 1
    return true
  }

  mutating func skip(_ word: StaticString) -> Bool {
    for i in 0..<word.utf8CodeUnitCount where self[i] != word.utf8Start[i] { return false }
    position += word.utf8CodeUnitCount
    return true
  }

  /// Skips the first of the words that comes next.
  mutating func skip(oneOf words: [StaticString]) -> Bool { words.contains { skip($0) } }

  /// A number of one or two digits.
  mutating func smallNumber() -> Int? { digitCount <= 2 ? digits(digitCount) : nil }

  /// The value of the next digits, even if more follow.
  mutating func digits(_ count: Int) -> Int? {
    guard count > 0, digitCount >= count else { return nil }
    defer { position += count }
    return bytes(count).reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
  }

  /// A mark and a number of exactly `count` digits; consumes nothing if they do not follow.
  mutating func number(after mark: StaticString, count: Int) -> Int? {
    attempt { cursor in
      guard cursor.skip(mark), cursor.digitCount == count else { return nil }
      return cursor.digits(count)
    }
  }

  /// Consumes all digits and returns the first few as a number, padded with zeros.
  mutating func scaledDigits(to length: Int) -> Int {
    let start = position
    var number = 0
    // At most 18 digits are read, so nothing overflows.
    while next.isDigit {
      if position &- start < length { number = number &* 10 &+ Int(next &- UInt8(ascii: "0")) }
      position &+= 1
    }
    for _ in min(position - start, length)..<length { number &*= 10 }
    return number
  }

  /// The nanoseconds after a point or a comma; 0 if none follow.
  @inline(__always)
  mutating func fraction() -> Int {
    guard next.isOne(of: ".,"), self[1].isDigit else { return 0 }
    position += 1
    let start = position
    let nanoseconds = scaledDigits(to: 9)
    // NuRaft writes an underscore between milliseconds and microseconds.
    guard next.is("_"), position == start + 3, let microseconds = number(after: "_", count: 3) else {
      return nanoseconds
    }
    return nanoseconds + 1000 * microseconds
  }

  /// The index of the lowercase name, or of its first three letters, that comes next in any case.
  mutating func name(among names: [StaticString]) -> Int? {
    let word = self
    let count = letterCount
    guard count >= 3 else { return nil }
    position += count
    return names.firstIndex { name in
      let isWhole = count == name.utf8CodeUnitCount
      let isAbbreviated = count == 3 && name.utf8CodeUnitCount > 3
      guard isWhole || isAbbreviated else { return false }
      return (0..<count).allSatisfy { word[$0] | 0x20 == name.utf8Start[$0] }
    }
  }

  @inline(__always)
  private func byte(at offset: Int) -> UInt8 { offset < text.count ? text[offset] : 0 }
}
