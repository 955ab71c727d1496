package import TraceEvents
package import TraceHistory

/// How many leader changes had one reason.
package struct LeaderChangeCount: Fact {
  package var reason: EndReason
  package var count: Int
  package var total: Int
  package var lines: [SourcePosition] = []

  /// Up to five changes need no summary, because the table of leaders explains each.
  package var isNotable: Bool { total > 5 }
}
