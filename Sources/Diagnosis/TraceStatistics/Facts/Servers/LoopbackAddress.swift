package import TraceEvents
import TraceHistory

/// A server with a loopback address in a cluster whose other addresses are not.
package struct LoopbackAddress: ServerFact {
  package var server: ServerID
  package var address: NameID?
  /// The number of voters, if it is one of them.
  package var voters: Int?
  package var lines: [SourcePosition] = []
}
