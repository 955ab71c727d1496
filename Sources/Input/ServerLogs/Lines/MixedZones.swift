import TraceIO

/// Keeps the times of a file on one clock if only some of its lines have a time zone.
///
/// The first line that matches a rule decides whether all have one.
struct MixedZones {
  private static let minute = 60 * Int64.second
  private static let hour = 60 * minute
  private static let offsetMaximum = 14 * hour

  /// The latest time on the file's clock, and the zone that its line had, in minutes.
  private var latest: (time: Int64, zone: Int16?)?
  /// What is added to the times of the other kind, once two lines in the same minute have shown it.
  private var shift: Int64?

  /// The time of a line on the file's clock.
  @inline(__always)
  mutating func aligned(_ time: Int64, zone: Int16?, matchesRule: Bool) -> Int64 {
    guard let known = latest, (known.zone == nil) != (zone == nil) else {
      if matchesRule || latest != nil { latest = (time, zone) }
      return time
    }
    // Both loggers usually print the local time of their host.
    let written = (Int64(zone ?? 0) - Int64(known.zone ?? 0)) * Self.minute
    if shift == nil { shift = Self.shift(across: known.time &- time, written: written) }
    let goesBack = time &+ written < known.time &- Self.minute && time >= known.time
    return time &+ (shift ?? (goesBack ? 0 : written))
  }

  /// The offset between two zones that accounts for the distance between two lines; nil if there is none.
  private static func shift(across distance: Int64, written: Int64) -> Int64? {
    guard distance.magnitude <= offsetMaximum + minute else { return nil }
    let wholeHours = (distance + distance.signum() * hour / 2) / hour * hour
    let candidates = written == 0 ? [wholeHours] : [written, 0]
    return candidates.first { (distance - $0).magnitude <= minute }
  }
}
