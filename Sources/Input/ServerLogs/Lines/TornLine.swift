import TraceEvents
import TraceIO

/// Recognizes a line that a full disk or a crash has cut off, and that runs into the next one.
///
/// Its last value may be a part of a number, or may run into the next timestamp, so the line proves nothing.
enum TornLine {
  /// This many bytes at the start of two headers have the same form.
  private static var comparedLength: Int { 10 }
  /// The names of levels and the IDs of processes differ in length.
  private static var levelSlack: Int { 8 }

  /// Where a header like the line's own begins within its last bytes; nil if none does.
  static func secondHeader(of line: Span<UInt8>, inLast count: Int) -> Int? {
    let start = line.skipping(from: 0) { $0 <= UInt8(ascii: " ") }
    var offset = max(line.count - count, start + comparedLength)
    while offset + comparedLength <= line.count {
      var length = 0
      while length < comparedLength, form(line[start + length]) == form(line[offset + length]) { length += 1 }
      if length == comparedLength, areAlike(line.extracting(start...), line.extracting(offset...)) {
        return offset
      }
      offset += 1
    }
    return nil
  }

  /// Where a print without a header may run into the next: its opening, up to the first number, recurs with no space before it.
  static func secondPrint(in line: Span<UInt8>) -> Int? {
    let number = line.skipping(from: 0) { !$0.isDigit }
    guard (1...2 * comparedLength).contains(number), number < line.count else { return nil }
    let end = line.endOfDigits(from: number)
    var offset = end + comparedLength
    while offset + number < line.count {
      let isJoined =
        line[offset] == line[0] && (line[offset - 1].isWordByte || line[offset - 1].isOne(of: ".!)"))
      if isJoined, line[offset + number].isDigit, (1..<number).allSatisfy({ line[offset + $0] == line[$0] }),
        line.byte(line.endOfDigits(from: offset + number)) == line.byte(end)
      {
        return offset
      }
      offset += 1
    }
    return nil
  }

  @inline(__always)
  private static func form(_ byte: UInt8) -> UInt8 {
    byte.isDigit
      ? UInt8(ascii: "0") : byte.isCapital ? UInt8(ascii: "A") : byte.isLetter ? UInt8(ascii: "a") : byte
  }

  /// A message may state a time, but no level follows it.
  private static func areAlike(_ line: Span<UInt8>, _ rest: Span<UInt8>) -> Bool {
    guard let own = LineHeader(line), let other = LineHeader(rest) else { return false }
    return abs(own.end - other.end) <= levelSlack
      && (rest[0].is("{") || LineHeader.timestamp(of: rest) != nil)
  }
}
