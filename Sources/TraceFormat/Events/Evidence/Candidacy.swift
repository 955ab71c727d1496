/// A server's campaign in a term.
package struct Candidacy: MixedKey {
  package var group: Int
  package var server: ServerID
  package var term: Term

  package init(group: Int, server: ServerID, term: Term) {
    self.group = group
    self.server = server
    self.term = term
  }

  package var mixed: UInt64 { term.rawValue.mixed ^ UInt64(group) << 32 ^ UInt64(server.rawValue) }
}
