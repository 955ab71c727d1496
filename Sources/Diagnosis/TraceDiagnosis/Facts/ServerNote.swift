import TraceCore

/// The lines of a server from which a rule concluded a cause that no error names.
struct ServerNote: Fact {
  let party: Party
  /// The rest of a sentence that begins with the server's name.
  let predicate: String
  var lines: [SourcePosition]

  var subject: ServerID? { party.server }

  func sentence(_ words: any Wording) -> String { "\(words.name(party)) \(predicate)." }
}
