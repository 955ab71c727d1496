package import TraceEvents
import TraceHistory

/// How far messages prove that a server's clock is ahead of another's.
package struct ClockOffset: ServerFact {
  package var server: ServerID
  package var reference: ServerID
  /// Negative if the clock is behind.
  package var bounds: ClosedRange<Duration>
  package var lines: [SourcePosition] = []
  /// Whether the logs are of separate periods, so that their messages may only look alike.
  package var isInDoubt = false
}
