package import TraceEvents
import TraceHistory

/// A candidate whose log stayed the same over several vote requests, while a voter's log grew.
package struct LaggingCandidate: ServerFact {
  package var server: ServerID
  package var voter: ServerID
  package var index: LogIndex
  package var voterIndex: LogIndex
  package var requests: Int
  package var lines: [SourcePosition] = []
}
