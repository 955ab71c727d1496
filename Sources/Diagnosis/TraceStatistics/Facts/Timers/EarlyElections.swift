package import TraceEvents
import TraceHistory

/// A follower that started elections while its leader's requests still arrived on time.
package struct EarlyElections: ServerFact {
  package var server: ServerID
  package var count: Int
  package var total: Int
  /// The time from the last request to the first of these elections.
  package var silence: DurationBounds
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
