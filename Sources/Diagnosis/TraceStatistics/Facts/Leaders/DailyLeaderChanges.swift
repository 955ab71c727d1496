package import TraceEvents
import TraceHistory

/// How often the leader changed on one day.
package struct DailyLeaderChanges: Fact {
  package var day: WallTime
  package var total = 0
  package var unplanned = 0
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
