package import RaftTraceChecker
import TraceFormat

/// Puts the findings of a check into words; all of a report's sentences about the trace are built here.
///
/// Names are safe to print, because control characters are escaped. Terms and indices are printed as in the trace.
package struct Sentences {
  package let symbols: TraceSymbols
  private let serverNames: (ServerID) -> String
  /// A note that gives the full form of one shortened name as an example; nil if no name is shortened.
  package private(set) var shortenedNames: String?

  package init(symbols: TraceSymbols) {
    let names = FamiliarNames(symbols)
    self.symbols = symbols
    serverNames = { names[$0] }
  }

  /// Shortens long names of servers by the parts that they share, so that they fit into lanes and columns.
  package init(forDiagrams symbols: TraceSymbols) {
    let names = FamiliarNames(symbols)
    let short = ShortNames.of(symbols.servers.map { names[$0] })
    self.symbols = symbols
    serverNames = { short[names[$0]] ?? names[$0] }
    shortenedNames = short.min { $0.key < $1.key }.map {
      VisibleText.escaped("Server names are shortened: \($0.value) is \($0.key).")
    }
  }

  /// Uses the names that the trace itself gives its servers, which do not depend on the names of its files.
  package init(withTraceNames symbols: TraceSymbols) {
    let names = UniqueNames(symbols)
    self.symbols = symbols
    serverNames = { names[$0] }
  }

  /// The name by which an operator knows the server; only successive members on one machine have the same one.
  package func name(_ server: ServerID) -> String { VisibleText.name(serverNames(server)) }

  package func name(_ group: GroupID) -> String { VisibleText.name(symbols[group]) }

  /// The servers whose display name differs from their identity in the trace, with that identity, sorted by name.
  ///
  /// Obvious pairs, such as n1 and n1.log, are omitted.
  package func renamed(_ servers: [ServerID]) -> [(name: String, identity: String)] {
    // A server that is named after its log file has no other identity.
    let pairs = servers.filter { !symbols[$0].hasPrefix(FileServers.prefix) }.map {
      (name: name($0), identity: VisibleText.name(symbols[$0]))
    }
    return pairs.filter {
      $0.name != $0.identity && !$0.identity.hasPrefix("\($0.name).") && $0.name != "server \($0.identity)"
    }
    .sorted { ($0.name.utf8.count, $0.name) < ($1.name.utf8.count, $1.name) }
  }

  /// The renamed servers as a list: `n1 = 7939102d, n2 = f3d00e7a`.
  package func identities(of servers: [ServerID]) -> [TextSpan] {
    TextSpan.list(renamed(servers).map { "\($0.name) = \($0.identity)" })
  }

  /// The line as `file:line`, with the file's name as it was given.
  package func location(_ position: SourcePosition) -> String {
    VisibleText.escaped(symbols.describe(position))
  }

  /// The sentence that follows a witness's `file:line`.
  package func sentence(_ witness: Witness) -> String {
    let own = sentence(witness.statement, of: witness.server) + caller(of: witness.position)
    let lines =
      symbols.earlierContext(of: witness.position).map(location)
      + symbols.located(witness.position).context.numbers.map(String.init)
    if lines.isEmpty { return own }
    return "\(own) (with \(lines.count == 1 ? "line" : "lines") \(Numerals.list(lines, "and")))"
  }

  /// The place in the implementation that produced a line, to follow its sentence; empty if the line does not say.
  package func caller(of position: SourcePosition) -> String {
    position.caller.map { " (at \(VisibleText.escaped(symbols[$0])))" } ?? ""
  }

  /// The other server's name, or `itself`.
  package func name(_ other: ServerID, from server: ServerID) -> String {
    symbols.canonical(other) == symbols.canonical(server) ? "itself" : name(other)
  }
}
