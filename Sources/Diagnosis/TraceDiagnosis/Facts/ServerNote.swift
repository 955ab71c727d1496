package import TraceCore

/// The lines of a server that show something which no error names.
package struct ServerNote: Fact {
  let party: Party
  /// The rest of a sentence that begins with the server's name.
  let predicate: String
  package var lines: [SourcePosition]

  package init(party: Party, predicate: String, lines: [SourcePosition]) {
    (self.party, self.predicate, self.lines) = (party, predicate, lines)
  }

  package var subject: ServerID? { party.server }

  package func sentence(_ words: any Wording) -> String { "\(words.name(party)) \(predicate)." }
}
