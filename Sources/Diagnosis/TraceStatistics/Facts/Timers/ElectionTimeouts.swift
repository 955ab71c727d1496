package import TraceEvents
import TraceHistory

/// The shortest and the longest time after which a server's election timer fired.
package struct ElectionTimeouts: ServerFact {
  package var server: ServerID
  package var count: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
