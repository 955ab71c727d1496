import TraceEvents
import TraceIO

/// The punctuation of a line's time and level, which is the same in all lines of one logger.
struct HeaderStyle: Equatable {
  /// A header's time of day begins within this many bytes.
  private static var reach: Int { 64 }

  private var time: UInt32 = 0
  /// Nil if the line names no level.
  private var level: UInt8?

  /// Nil if the line is no JSON object and has no time before its message.
  init?(_ line: Span<UInt8>, _ header: LineHeader?) {
    if line.firstByteAfterBlanks.is("{") { return }
    guard let hour = Self.startOfTime(in: line) else { return nil }
    let inDate = line.byte(hour - 4)
    let afterDate = line.byte(hour - 1)
    time = inDate.isOne(of: "-/.") ? UInt32(inDate) << 16 | UInt32(afterDate) << 8 : 2
    if line.byte(hour + 8).is(",") { time += 1 }
    guard let header, !header.isFailure(in: line) else { return }
    let start = line.skippingBack(from: header.end, while: \.isLetter)
    let opening = line.byte(line.skippingBack(from: start) { $0.is(" ") } - 1)
    level = opening.isOne(of: "[<(|=") ? opening : header.end - start == 1 ? 1 : 0
  }

  var isJSON: Bool { time == 0 }

  /// Whether the logger of another style may have written the line.
  func fits(_ other: HeaderStyle) -> Bool { time == other.time && (level == nil || level == other.level) }

  private static func startOfTime(in line: Span<UInt8>) -> Int? {
    for i in 0..<min(line.count, reach) where line[i].is(":") {
      if line.byte(i + 1).is(" ") { return nil }
      if line.byte(i + 3).is(":"), line.byte(i - 1).isDigit, line.byte(i + 1).isDigit { return i - 2 }
    }
    return nil
  }
}

extension LineHeader {
  /// Whether the level is that of a panic, an exception or the like, which no logger has written.
  func isFailure(in line: Span<UInt8>) -> Bool { line.byte(end).isLetter }
}
