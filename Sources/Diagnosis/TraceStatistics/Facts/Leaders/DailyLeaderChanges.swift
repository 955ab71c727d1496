package import TraceCore

/// How often the leader changed on one day.
package struct DailyLeaderChanges: Fact {
  package var day: WallTime
  package var total = 0
  package var unplanned = 0
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }

  package func sentence(_ words: any Wording) -> String {
    "\(day.iso8601.prefix(10)) had \(words.count(total, "leader change")), \(unplanned) of them unplanned."
  }
}
