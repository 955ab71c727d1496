import TraceCore

/// The last leader of the earlier of two lifetimes that run at the same time.
struct OtherLeader: ServerFact {
  var server: ServerID
  var lines: [SourcePosition]

  func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) became the last leader of the earlier cluster."
  }
}
