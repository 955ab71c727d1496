package import TraceEvents
import TraceHistory

/// A server that reported the same problem about all its peers at once.
package struct ProblemWithAllPeers: ServerFact {
  package var server: ServerID
  package var trouble: Trouble
  package var peers: [ServerID]
  package var count: Int
  package var lines: [SourcePosition] = []
}
