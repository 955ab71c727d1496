package import TraceEvents
import TraceHistory

/// Whether a majority would accept a server's log in an election (Raft §5.4.1).
package struct Electability: ServerFact {
  package var server: ServerID
  package var lastIndex: LogIndex?
  package var lastTerm: Term?
  /// The voters that keep it from being elected, or none if it can be elected.
  package var betterLogs: [ServerID]
  package var lines: [SourcePosition] = []
}
