package import TraceCore

/// The candidates to which a server refused its vote in one term.
package struct VoteRefusals: ServerFact {
  package var server: ServerID
  package var term: Term?
  package var candidates: [ServerID]
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) refused its vote to \(words.few(candidates))\(term.map { " in term \($0)" } ?? "")."
  }
}
