package import TraceEvents
import TraceHistory

/// The number of a leader's commits whose quorum one server completed.
package struct QuorumCompletion: ServerFact {
  package var server: ServerID
  /// A follower, or the leader itself if it waited for its own disk.
  package var completer: ServerID
  package var count: Int
  package var total: Int
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
