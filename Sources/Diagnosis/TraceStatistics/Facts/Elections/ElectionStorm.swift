package import TraceCore
package import TraceEvidence

/// Terms that began in quick succession, as one server saw them.
package struct ElectionStorm: ServerFact {
  package var server: ServerID
  package var count: Int
  package var first: Term
  package var last: Term
  package var duration: DurationBounds
  package var onlyCandidate: ServerID?
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) saw the term rise from \(first) to \(last)\(words.duration(duration, after: "in"))."
      + (onlyCandidate.map { " The only candidate shown is \(words.name($0))." } ?? "")
  }
}
