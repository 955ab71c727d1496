package import TraceEvents

/// A server that restarted in a lower term than it had reached.
package struct TermLoss: ServerFact {
  package var server: ServerID
  package var before: Term
  package var after: Term
  package var lines: [SourcePosition] = []

  package init(server: ServerID, before: Term, after: Term, lines: [SourcePosition]) {
    self.server = server
    self.before = before
    self.after = after
    self.lines = lines
  }

  package var datingLines: [SourcePosition] { Array(lines.prefix(1)) }
}
