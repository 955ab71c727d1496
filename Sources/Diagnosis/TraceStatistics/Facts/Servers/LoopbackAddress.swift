package import TraceCore

/// A server with a loopback address in a cluster whose other addresses are not.
package struct LoopbackAddress: ServerFact {
  package var server: ServerID
  package var address: NameID?
  /// The number of voters, if it is one of them.
  package var voters: Int?
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let shown = address.map { " \(words.name($0))" } ?? ""
    let subject =
      shown == " \(words.name(server))" ? "Server \(words.identity(of: server))" : words.name(server)
    let effect = voters.map { " One of \($0) voters is therefore unreachable." } ?? ""
    return "\(subject) has the loopback address\(shown), so its peers connect to themselves.\(effect)"
  }
}
