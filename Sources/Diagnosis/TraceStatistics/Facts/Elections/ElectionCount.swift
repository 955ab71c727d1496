package import TraceEvents
import TraceHistory

/// How many elections, pre-vote rounds and leaders the logs show.
package struct ElectionCount: Fact {
  package var leaders: Int
  /// Nil if the logs show only attempts, without their terms.
  package var elections: Int?
  package var preVoteRounds: Int
  package var lines: [SourcePosition] = []
}
