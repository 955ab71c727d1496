import TraceEvents
import TraceHistory

/// Reports clock skew, from the servers' own reports and from messages that are dated as received before they were sent.
///
/// Raft does not need synchronized clocks, but leases and the comparison of logs do.
struct Clock {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let reports = group.troubles([.clockDifference])
    var offsets: [ClockOffset] = []
    var areBounded = false
    let hasGap = group.lifetimes.periods.contains { $0.groups.contains(group.group) }
    for (i, first) in group.servers.enumerated() where !group.offsets.isEmpty {
      for second in group.servers[(i + 1)...] {
        guard let bounds = group.offsets.bounds(from: first.server, to: second.server) else { continue }
        areBounded = true
        guard bounds.lowerBound > Thresholds.drift || bounds.upperBound < -Thresholds.drift else { continue }
        offsets.append(
          ClockOffset(server: second.server, reference: first.server, bounds: bounds, isInDoubt: hasGap))
      }
    }
    guard areBounded || !reports.isEmpty else { return .notObservable(.clock, [.clocks]) }
    return StatisticsAnswer(.clock, offsets, reports, missing: group.missingLogs)
  }
}
