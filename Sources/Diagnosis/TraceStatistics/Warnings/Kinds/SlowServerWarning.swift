import TraceEvents
import TraceHistory

extension WarningKind {
  /// A server stalled or had a slow disk.
  ///
  /// A server reported a slow disk, a stall or late heartbeats. Or a leader that logs heartbeats sent nothing for 1 s and 20
  /// times its usual interval before it was replaced. Heartbeats that were late by less than the election timeout count only
  /// before a leader change, or if the logs show no term of that leader.
  public static let slowServer = WarningKind(
    name: "SlowServer", category: .unstableLeader,
    summary: "a server stalled or had a slow disk",
    isSymptom: true,
    rule: { evidence in
      // A heartbeat that was a little late had no effect if the logs show the leader's whole term and no unplanned end.
      let history = evidence.history
      let late = evidence.reports(.lateHeartbeat).filter { report in
        let own = history.leaderships.filter { $0.leader == report.server }
        return report.longest ?? .unbounded >= evidence.group.electionTimeout ?? Thresholds.usualTimeout
          || own.isEmpty
          || own.contains {
            $0.end?.precursor?.problem.trouble == .lateHeartbeat && $0.end?.reason != .killed
          }
      }
      return [any Fact](
        joining: evidence.all(LongDelay.self), evidence.all(SilentLeader.self),
        evidence.reports(.slowDisk, .stalled), late)
    })
}
