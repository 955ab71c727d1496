package import TraceCore

/// How many voters took part in a leader's term.
package struct TermParticipation: ServerFact {
  package var server: ServerID
  package var term: Term
  package var count: Int
  package var voters: Int
  /// The voters that no line shows taking part.
  package var absent: [ServerID]
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }

  package func sentence(_ words: any Wording) -> String {
    let part = "\(count) of \(voters) voters took part in term \(term) (leader \(words.name(server)))"
    guard absent.isEmpty else { return "At least \(part). No line shows \(words.names(absent)) taking part." }
    let margin = count - Quorum.majority(of: voters)
    return "\(part), \(margin > 0 ? "\(margin) more than" : "exactly") a quorum."
  }
}
