package import TraceCore

/// Two elections of one server for the same term, without a restart in between.
package struct RepeatedTerm: ServerFact {
  package var server: ServerID
  package var term: Term
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) started two elections for term \(term), although each election should have a new term."
  }
}
