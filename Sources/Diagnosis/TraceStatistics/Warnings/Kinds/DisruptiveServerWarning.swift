import TraceEvents
import TraceHistory

extension WarningKind {
  /// A working leader was forced to step down.
  ///
  /// A higher term made a leader step down after at least 1 s in office, or this happened three times. It does not count if
  /// the leader had already been replaced, or if its successor had just restarted.
  public static let disruptiveServer = WarningKind(
    name: "DisruptiveServer", category: .unstableLeader,
    summary: "a working leader was forced to step down",
    rule: { evidence in
      // A timer that is not reset explains the elections, and is reported as TimerNotReset.
      guard evidence.all(EarlyElections.self).isEmpty else { return [] }
      // A server that wins an election just after its restart takes over without an outage.
      let ends = evidence.ends(.higherTerm).filter {
        $0.disruptor != nil && !evidence.isTakeoverAtRestart($0)
      }
      let unplaced = evidence.unplacedLeaders(.higherTerm).filter { $0.disruptor != nil }
      // A leader that had been in office for a second was not merely the loser of a close race.
      let established = Set(
        evidence.group.leaderTerms.lazy.filter { led in
          (led.end.flatMap { led.begin.duration(to: $0) }).isAtLeast(Thresholds.usualTimeout)
        }.map(\.reference))
      return [any Fact](
        joining: ends.filter { ends.count + unplaced.count > 2 || established.contains($0.leadership) },
        unplaced)
    })
}
