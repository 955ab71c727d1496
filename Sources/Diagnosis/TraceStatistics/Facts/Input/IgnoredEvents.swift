package import TraceEvents
import TraceHistory

/// Events beyond the limit of what is kept of one server.
package struct IgnoredEvents: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []
}
