package import TraceEvents
import TraceHistory

/// A configuration, with the server that shows it first.
package struct ConfigurationUse: ServerFact {
  package var server: ServerID
  package var configuration: ConfigurationID
  package var term: Term?
  package var index: LogIndex?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
