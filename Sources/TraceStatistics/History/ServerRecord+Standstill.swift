import TraceCore

extension ServerRecord {
  /// A shorter one costs no leadership with the timeouts in use, in nanoseconds.
  private static let standstillMinimum: Int64 = 500_000_000
  /// Who wakes up tells of the time lost and meets what came meanwhile within these nanoseconds, in either order.
  static let awakening: Int64 = 1_000_000_000

  /// The line that tells of a standstill which lasted until another line, with the time at which it began.
  func standstill(until end: Stamp) -> Stamp? {
    guard let time = end.time.value?.nanoseconds else { return nil }
    for spell in standstills {
      guard let length = spell.longest, let told = spell.longestAt.time.value?.nanoseconds,
        (-Self.awakening...Self.awakening + end.delayMaximum).contains(told &- time),
        told &- length < time &+ end.delayMaximum
      else { continue }
      return Stamp(position: spell.longestAt.position, time: .known(WallTime(nanoseconds: told &- length)))
    }
    return nil
  }

  /// Whether the server tells that it did nothing, or sent no heartbeat, for long enough to lose a leadership.
  static func isStandstill(_ spell: TroubleSpell) -> Bool {
    (spell.trouble == .stalled || spell.trouble == .lateHeartbeat) && spell.longest ?? 0 >= standstillMinimum
  }
}
