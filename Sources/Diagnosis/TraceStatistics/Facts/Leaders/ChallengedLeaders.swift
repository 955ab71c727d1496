package import TraceEvents
import TraceHistory

/// Leaders whose followers started an election soon after accepting them.
package struct ChallengedLeaders: Fact {
  package var count: Int
  package var total: Int
  /// The shortest and the longest time from accepting a leader to starting an election.
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []
}
