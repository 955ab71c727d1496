/// Arithmetic on times; a result beyond the range of `WallTime`, as from a damaged timestamp, is clamped to it.
extension WallTime {
  /// The open ends of a period; they never stand for an unknown time, which is nil.
  package static var distantPast: WallTime { WallTime(nanoseconds: .min) }
  package static var distantFuture: WallTime { WallTime(nanoseconds: .max) }

  package static func + (time: WallTime, duration: Duration) -> WallTime {
    guard duration != .zero else { return time }
    return WallTime(nanoseconds: Int64(clamping: Int128(time.nanoseconds) + Int128(duration.nanoseconds)))
  }

  package static func - (time: WallTime, duration: Duration) -> WallTime { time + -duration }

  /// Negative if the second time is the later one.
  package static func - (end: WallTime, begin: WallTime) -> Duration {
    .nanoseconds(Int64(clamping: Int128(end.nanoseconds) - Int128(begin.nanoseconds)))
  }

  /// The beginning of its day in UTC.
  package var midnight: WallTime {
    let day = Duration.day.nanoseconds
    return self - .nanoseconds((nanoseconds % day + day) % day)
  }

  /// Whether the time has no fraction of a second, as in a log that omits them.
  package var isWholeSecond: Bool { nanoseconds.isMultiple(of: 1_000_000_000) }
}

/// Comparisons of a time that may be unknown; all are false if it is.
extension WallTime? {
  package func isBefore(_ other: WallTime) -> Bool { if let self { self < other } else { false } }
  package func isAtOrBefore(_ other: WallTime) -> Bool { if let self { self <= other } else { false } }
  package func isAfter(_ other: WallTime) -> Bool { if let self { self > other } else { false } }
  package func isAtOrAfter(_ other: WallTime) -> Bool { if let self { self >= other } else { false } }
}

extension Sequence {
  /// The elements in the order of their times, after those whose time is unknown.
  package func sorted(byTime time: (Element) -> WallTime?) -> [Element] {
    sorted { time($0) ?? .distantPast < time($1) ?? .distantPast }
  }
}
