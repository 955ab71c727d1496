package import TraceEvents
import TraceHistory

/// The only server that can be elected, which never starts an election.
package struct IdleElectableServer: ServerFact {
  package var server: ServerID
  package var lines: [SourcePosition] = []
}
