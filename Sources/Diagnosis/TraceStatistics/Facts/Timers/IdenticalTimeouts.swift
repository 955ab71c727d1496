package import TraceEvents
import TraceHistory

/// Servers whose consecutive elections all began after nearly the same time (Raft §5.2).
package struct IdenticalTimeouts: Fact {
  package var servers: [ServerID]
  package var count: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
