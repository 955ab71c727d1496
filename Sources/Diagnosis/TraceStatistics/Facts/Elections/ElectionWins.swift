package import TraceCore

/// How often a server was leader.
package struct ElectionWins: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) was leader \(words.times(count))."
  }
}
