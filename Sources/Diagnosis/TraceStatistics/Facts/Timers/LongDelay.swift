package import TraceEvents
import TraceHistory

/// A disk write, stall or late heartbeat that took longer than the election timeout.
package struct LongDelay: ServerFact {
  package var server: ServerID
  package var trouble: Trouble
  package var length: Duration
  package var timeout: Duration
  package var lines: [SourcePosition] = []
}
