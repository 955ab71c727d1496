package import TraceCore

/// The largest and the last number of entries by which `follower` lagged behind the leader `server`.
package struct FollowerLag: ServerFact {
  package var server: ServerID
  package var follower: ServerID
  package var largest: Int
  package var last: Int
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(follower)) lagged behind \(words.name(server)) by at most \(words.entries(largest)), and by \(words.grouped(last)) at its last acknowledgement."
  }
}
