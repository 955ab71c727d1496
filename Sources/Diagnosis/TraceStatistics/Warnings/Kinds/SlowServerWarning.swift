import TraceCore

extension WarningKind {
  /// A server stalled or had a slow disk.
  public static let slowServer = WarningKind(
    name: "SlowServer", category: .unstableLeader,
    summary: "a server stalled or had a slow disk",
    isSymptom: true,
    rule: { evidence in
      // A heartbeat that was a little late had no effect if the logs show the leader's whole term and no unplanned end.
      let history = evidence.history
      let late = evidence.reports(.lateHeartbeat).filter { report in
        let own = history.leaderships.filter { $0.leader == report.server }
        return report.longest ?? .max >= evidence.group.electionTimeout ?? Thresholds.usualTimeout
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
