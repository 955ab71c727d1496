import TraceEvents
import TraceIO

/// Settles the time of each matched line: the program's own, a collector's, or that of the line which it continues.
struct LineTimes {
  /// The time that a log collector put before the latest line.
  var collectorTime: UInt64?
  /// Whether the collector's times are used, because the first timed line had no other.
  ///
  /// A file uses only one of the two clocks, because they may differ by a time zone or by years.
  private(set) var usesCollector: Bool?
  private var years = MixedYears()
  private var zones = MixedZones()
  /// For each timestamp that contradicts those around it, the time of the line before it.
  var strays: [Int64: Int64] = [:]
  /// The time of the latest line that had one.
  private var latest: UInt64?

  /// The time of the first matched line, which decides whether the file's times have a year.
  var firstTime: Int64? { years.first }

  /// - Parameter mayContinue: whether the line has no prefix, and so continues the one before it.
  mutating func settle(
    _ facts: inout LineFacts, frameHasTime: Bool, mayContinue: Bool, _ symbols: TraceSymbols
  ) {
    let own = facts.value(of: .time).map { Int64(bitPattern: $0) }
    if usesCollector == nil, own != nil || collectorTime != nil { usesCollector = own == nil }
    if let own, usesCollector == false,
      case let aligned = zones.aligned(own, zone: facts.zone, matchesRule: true), aligned != own
    {
      facts.replaceTime(by: UInt64(bitPattern: aligned))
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

  /// The time of an error, or of the first or last line, on the clock of the file's events.
  @inline(__always)
  mutating func time(
    ofError bytes: Span<UInt8>, _ origin: LineOrigin, _ stamp: LineHeader.Stamp?, _ symbols: TraceSymbols
  ) -> Int64? {
    guard
      let own = LineHeader.time(
        of: bytes, stamp: stamp, origin, hasCollectorTimes: usesCollector, calendar: &symbols.calendar)
    else { return nil }
    if own.zone == nil { symbols.hasLocalTimes = true }
    var time = strays.isEmpty ? own.nanoseconds : strays[own.nanoseconds, default: own.nanoseconds]
    guard usesCollector == false else { return time }
    if symbols.calendar.firstTimeWithoutYear != nil, years.first != nil { time = years.aligned(time) }
    return zones.aligned(time, zone: own.zone, matchesRule: false)
  }

  /// Replaces the stray times of events, after they have raised their doubts about the order.
  func repair(_ events: inout [TraceEvent], from start: Int) {
    guard !strays.isEmpty else { return }
    for i in start..<events.count {
      guard let stray = events[i].time.value, let time = strays[stray.nanoseconds] else { continue }
      events[i].time = .known(WallTime(nanoseconds: time))
      if events[i].position.time != nil { events[i].position.time = events[i].time.value }
    }
  }
}
