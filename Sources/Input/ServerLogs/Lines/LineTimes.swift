/// Settles the time of each matched line: the program's own, a collector's, or that of the line which it continues.
struct LineTimes {
  /// The time that a log collector put before the latest line.
  var collectorTime: UInt64?
  /// Whether the collector's times are used, because the first timed line had no other.
  ///
  /// A file uses only one of the two clocks, because they may differ by a time zone or by years.
  private(set) var usesCollector: Bool?
  private var years = MixedYears()
  /// The time of the latest line that had one.
  private var latest: UInt64?

  /// - Parameter mayContinue: whether the line has no prefix, and so continues the one before it.
  mutating func settle(
    _ facts: inout LineFacts, frameHasTime: Bool, mayContinue: Bool, _ symbols: TraceSymbols
  ) {
    if usesCollector == nil, facts.value(of: .time) != nil || collectorTime != nil {
      usesCollector = facts.value(of: .time) == nil
    }
    if usesCollector == true, collectorTime != nil || !frameHasTime {
      facts.replaceTime(
        by: collectorTime.map { UInt64(bitPattern: symbols.calendar.placing(Int64(bitPattern: $0))) })
    }
    if let time = facts.value(of: .time) {
      latest = time
    } else if mayContinue {
      facts.replaceTime(by: latest)
    }
    // After the file's first time, alignment is needed only if the input has times without a year.
    if years.first == nil || symbols.calendar.firstTimeWithoutYear != nil, let time = facts.value(of: .time),
      case let aligned = UInt64(bitPattern: years.aligned(Int64(bitPattern: time))), aligned != time
    {
      facts.replaceTime(by: aligned)
    }
  }
}
