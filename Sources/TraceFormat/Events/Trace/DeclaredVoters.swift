/// The voters of a run whose lines show no configuration, as `--voters` declares them.
package enum DeclaredVoters: Hashable, Sendable {
  case count(Int)
  case names([String])

  /// Reads a positive number, or distinct names with commas between them.
  package init?(_ text: String) {
    if let count = Int(text) {
      guard count > 0 else { return nil }
      self = .count(count)
      return
    }
    let names = text.split(separator: ",").map { String($0.drop(while: \.isWhitespace)) }
    guard !names.isEmpty, !names.contains(""), names.uniqued == names else { return nil }
    self = .names(names)
  }
}

extension TraceSymbols {
  /// The server that a user calls by a name; nil if no line has that name.
  package func knownServer(_ name: String) -> ServerID? {
    servers.first { self[$0] == name || allNames(of: $0).contains(name) }.map(canonical)
  }
}
