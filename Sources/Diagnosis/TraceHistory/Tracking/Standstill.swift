import TraceEvents

/// A period in which a server did nothing, by its own report.
struct Standstill {
  /// The line that reports it, with the time at which it began.
  var begin: Stamp
  var length: Duration
  /// Whether the report is of a late heartbeat, which counts only the time beyond the usual interval.
  var isLateHeartbeat: Bool
}

extension ServerRecord {
  /// The stall that lasted until a line.
  func standstill(until end: Stamp) -> Standstill? {
    guard let time = end.time.value else { return nil }
    for spell in standstills {
      guard let length = spell.longest, let loggedAt = spell.longestAt.time.value,
        (-Thresholds.step...Thresholds.step + end.delayMaximum).contains(loggedAt - time),
        loggedAt - length < time + end.delayMaximum
      else { continue }
      return Standstill(
        begin: spell.longestAt.shifted(by: -length),
        length: length, isLateHeartbeat: spell.trouble == .lateHeartbeat)
    }
    return nil
  }

  /// Whether the server reports that it stalled, or sent no heartbeat, for long enough to lose leadership.
  static func isStandstill(_ spell: Sign) -> Bool {
    (spell.trouble == .stalled || spell.trouble == .lateHeartbeat)
      && spell.longest.isAtLeast(Thresholds.stall)
  }
}
