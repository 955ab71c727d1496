package import TraceCore

/// How often a server tried to be elected, in terms that no line shows.
package struct ElectionAttempts: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) tried to be elected \(words.times(count))."
  }
}
