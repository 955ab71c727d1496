import TraceCore

extension WarningKind {
  /// A server stalled or had a slow disk.
  public static let slowServer = WarningKind(
    name: "SlowServer", category: .unstableLeader,
    summary: "a server stalled or had a slow disk",
    meaning: "A server reported a slow disk, a stall or late heartbeats, or a leader fell silent.",
    causes: "The usual causes are a busy disk, CPU starvation, swapping and garbage collection.",
    remedy: "Give the log its own fast disk and the process enough CPU, or raise the election timeout.",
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
