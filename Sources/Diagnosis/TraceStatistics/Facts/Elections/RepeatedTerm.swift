package import TraceEvents
import TraceHistory

/// Two elections of one server for the same term, without a restart in between.
package struct RepeatedTerm: ServerFact {
  package var server: ServerID
  package var term: Term
  package var lines: [SourcePosition] = []
}
