import TraceCore

/// A period in which a server did nothing, by its own report.
struct Standstill {
  /// The line that reports it, with the time at which it began.
  var begin: Stamp
  /// In nanoseconds.
  var length: Int64
  /// Whether the report is of a late heartbeat, which counts only the time beyond the usual interval.
  var isLateHeartbeat: Bool
}

extension ServerRecord {
  /// With the timeouts in use, a shorter stall does not cause an election; in nanoseconds.
  private static let standstillMinimum: Int64 = 500_000_000
  /// After a stall, a server logs the pause and handles queued messages within this time, in nanoseconds.
  package static let awakening: Int64 = 1_000_000_000

  /// The stall that lasted until a line.
  func standstill(until end: Stamp) -> Standstill? {
    guard let time = end.time.value?.nanoseconds else { return nil }
    for spell in standstills {
      guard let length = spell.longest, let loggedAt = spell.longestAt.time.value?.nanoseconds,
        (-Self.awakening...Self.awakening + end.delayMaximum).contains(loggedAt &- time),
        loggedAt &- length < time &+ end.delayMaximum
      else { continue }
      return Standstill(
        begin: Stamp(
          position: spell.longestAt.position, time: .known(WallTime(nanoseconds: loggedAt &- length))),
        length: length, isLateHeartbeat: spell.trouble == .lateHeartbeat)
    }
    return nil
  }

  /// Whether the server reports that it stalled, or sent no heartbeat, for long enough to lose leadership.
  static func isStandstill(_ spell: TroubleSpell) -> Bool {
    (spell.trouble == .stalled || spell.trouble == .lateHeartbeat) && spell.longest ?? 0 >= standstillMinimum
  }
}
