public import RaftTraceChecker
public import TraceFormat

/// Puts what a check found into words; every sentence of a report about the trace is made here.
///
/// Names in a sentence are safe to print: control characters are spelled out. Terms and indices stand as in the trace.
public struct Sentences {
  let symbols: TraceSymbols
  private let serverNames: UniqueNames

  public init(symbols: TraceSymbols) {
    self.symbols = symbols
    self.serverNames = UniqueNames(symbols)
  }

  /// The server's name for people, or its identity where the name would not tell it from another server.
  public func name(_ server: ServerID) -> String { VisibleText.name(serverNames[server]) }

  public func name(_ group: GroupID) -> String { VisibleText.name(symbols[group]) }

  /// The servers whose name in sentences is not the identity that the trace uses, with that identity; by name.
  ///
  /// That n1 is the server of n1.log goes without saying.
  public func renamed(_ servers: [ServerID]) -> [(name: String, identity: String)] {
    // What is named by its log's file has no other name.
    let pairs = servers.filter { !symbols.isNamedByFile($0) }.map {
      (name: name($0), identity: VisibleText.name(symbols[$0]))
    }
    return pairs.filter { $0.name != $0.identity && !$0.identity.hasPrefix("\($0.name).") }
      .sorted { ($0.name.utf8.count, $0.name) < ($1.name.utf8.count, $1.name) }
  }

  /// The line as `file:line`, the file as it was named.
  public func location(_ position: SourcePosition) -> String {
    VisibleText.escaped(symbols.describe(position))
  }

  /// The sentence that stands behind a witness's `file:line`.
  public func sentence(_ witness: Witness) -> String {
    let own = sentence(witness.statement, of: witness.server)
    let lines =
      symbols.earlierContext(of: witness.position).map(location)
      + symbols.located(witness.position).context.numbers.map(String.init)
    if lines.isEmpty { return own }
    return "\(own) (with \(lines.count == 1 ? "line" : "lines") \(Numerals.list(lines, "and")))"
  }

  /// The other server's name, or `itself`.
  func name(_ other: ServerID, from server: ServerID) -> String {
    symbols.canonical(other) == symbols.canonical(server) ? "itself" : name(other)
  }
}
