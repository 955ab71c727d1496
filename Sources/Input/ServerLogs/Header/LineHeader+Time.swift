import TraceEvents
import TraceIO

/// The time in a header.
extension LineHeader {
  /// The timestamp of a line of any logger.
  static func timestamp(of line: Span<UInt8>) -> Timestamp? {
    // The message of a JSON object may come first and mention another time. MongoDB's begins with its own.
    if line.firstByteAfterBlanks.is("{"), !line.matches("{\"t\":", at: 0),
      let key = Platform.firstOffset(of: "\"ts\":", in: line) ?? Platform.firstOffset(
        of: "imestamp\":", in: line)
        ?? Platform.firstOffset(of: "\"time\":", in: line)
    {
      return Timestamp.first(in: line.extracting(max(key - 2, 0)...), limit: 16)
    }
    return Timestamp.first(in: line, limit: 64)
  }

  /// A line's own timestamp, after any prefix of a collector.
  struct Stamp: Equatable {
    fileprivate let start: Int
    fileprivate let own: Timestamp?

    init(_ line: Span<UInt8>) { self.init(line, start: Self.start(of: line)) }

    /// The offset after a collector's prefix.
    static func start(of line: Span<UInt8>) -> Int {
      line.firstByteAfterBlanks.is("{") ? 0 : LinePrefix.contents(of: line)?.lowerBound ?? 0
    }

    init(_ line: Span<UInt8>, start: Int) {
      self.start = start
      own = timestamp(of: line.extracting(start...))
    }
  }

  /// The time of a line, and its offset from UTC in minutes if it has a zone.
  ///
  /// - Parameter hasCollectorTimes: whether the log's events use a collector's clock; nil if that is not known.
  static func time(
    of bytes: Span<UInt8>, stamp: Stamp? = nil, _ origin: LineOrigin, hasCollectorTimes: Bool?,
    calendar: inout LogCalendar
  ) -> (nanoseconds: Int64, zone: Int16?)? {
    let stamp = stamp ?? Stamp(bytes)
    let start = stamp.start
    let own = stamp.own
    if hasCollectorTimes == true || own == nil && hasCollectorTimes == nil {
      let outer =
        origin.time ?? (start == 0 ? nil : LineEnvelope.time(of: bytes).map { Int64(bitPattern: $0) })
      if let outer { return (calendar.placing(outer), 0) }
    }
    // Brackets at the start may hold the program's own timestamp.
    let time = own ?? (start > 0 && bytes[0] == UInt8(ascii: "[") ? timestamp(of: bytes) : nil)
    return time.map { (calendar.nanoseconds(of: $0), $0.zone) }
  }
}
