package import TraceEvents
import TraceHistory

/// A server that takes part although no configuration lists it.
package struct Outsider: ServerFact {
  package var server: ServerID
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
