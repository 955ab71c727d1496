package import TraceEvents
import TraceHistory

/// The line that clears an alarm.
package struct Recovery: Fact {
  package var lines: [SourcePosition] = []
}
