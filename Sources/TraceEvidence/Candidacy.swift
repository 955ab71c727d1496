package import TraceCore

/// A server's campaign in a term.
package struct Candidacy: Hashable {
  package var group: Int
  package var server: ServerID
  package var term: Term

  package init(group: Int, server: ServerID, term: Term) {
    self.group = group
    self.server = server
    self.term = term
  }
}
