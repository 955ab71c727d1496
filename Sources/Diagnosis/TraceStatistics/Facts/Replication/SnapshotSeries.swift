package import TraceEvents
import TraceHistory

/// The snapshots that were sent to one server (Raft §7).
package struct SnapshotSeries: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lastIndex: LogIndex?
  package var duration: DurationBounds?
  /// Whether they came so often that the server does not seem to catch up.
  package var isLoop = false
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { isLoop || lastIndex?.rawValue != 1 }
}
