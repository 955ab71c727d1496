package import TraceEvents
import TraceHistory

/// The election timeout that a server is configured with.
package struct TimerSetting: ServerFact {
  package var server: ServerID
  package var timeout: Duration
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
