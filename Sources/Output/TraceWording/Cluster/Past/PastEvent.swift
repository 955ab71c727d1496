import RaftTraceChecker
import TraceFormat

/// One row of `PastEvents`.
struct PastEvent {
  /// When it ended; nil without timestamps.
  let time: WallTime?
  var sentences: [String]
  var line: SourcePosition?
  /// Lower for what cost more.
  let impact: Incident.Impact
  var isPlanned = false
  var incident: Incident?

  var began: WallTime?
  /// Whether it changed no phase, or has no known reason.
  var isDetail = false

  /// Set if no incident states it, and it endangered data or took the quorum away.
  var knownHarm: Harm?

  var harm: Harm {
    if let knownHarm { return knownHarm }
    return incident.map(Harm.init) ?? .guessed
  }

  /// The time in its row: the beginning if that is known; nil without timestamps.
  var shownTime: WallTime? {
    guard let time else { return nil }
    if let began { return began }
    return line?.time ?? time
  }

  /// Sorts an event whose time is unknown before all others.
  var order: WallTime { time ?? .distantPast }

  /// Its place in the list: by the shown time, and then by the line.
  var rowOrder: (WallTime, UInt32) { (shownTime ?? .distantPast, line?.line ?? 0) }

  /// Lower for an event that a short list should rather keep: faults, then planned changes, then details.
  var cost: (Int, Harm, Incident.Impact) {
    if isDetail { return (2, harm, impact) }
    return (isPlanned ? 1 : 0, harm, impact)
  }

  /// Whether it did more harm than another event, or as much and later.
  func isWorse(than other: PastEvent) -> Bool {
    if harm != other.harm { return harm < other.harm }
    if impact != other.impact { return impact < other.impact }
    return order > other.order
  }

  /// Whether it says that the cluster had no leader or no quorum at a time.
  func isOutage(at moment: WallTime) -> Bool {
    guard began.isAtOrBefore(moment + Thresholds.reaction), time.isAtOrAfter(moment) else { return false }
    if impact == .noLeader { return true }
    return incident?.evidence.contains { $0 is ClusterHistory.VoterShortage } == true
  }
}
