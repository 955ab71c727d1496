package import TraceEvents
import TraceHistory

/// How often a server was leader.
package struct ElectionWins: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
