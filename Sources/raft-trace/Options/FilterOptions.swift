import ArgumentParser
import TraceFormat
import TraceRendering

/// The part of a trace that is drawn.
struct FilterOptions: ParsableArguments {
  @Option(help: "First line or term to draw, such as 120 or t4.")
  var from: String?

  @Option(help: "Last line or term to draw, such as 180 or t6.")
  var to: String?

  @Option(help: ArgumentHelp("Draw only this server's events. May be repeated.", valueName: "name"))
  var server: [String] = []

  @Option(help: "Draw only this Raft group's events.")
  var group: String?

  /// Whether lines, terms or servers are chosen; a group alone does not count.
  var isNarrowing: Bool { from != nil || to != nil || !server.isEmpty }

  func validate() throws {
    for bound in [from, to].compactMap({ $0 }) where EventFilter.Bound(bound) == nil {
      throw ValidationError("'\(bound)' must be a line number, such as 120, or a term, such as t4.")
    }
  }

  /// Resolves the names of servers and groups, once the trace has been read.
  func resolved(_ symbols: TraceSymbols) throws -> EventFilter {
    EventFilter(
      from: from.flatMap { EventFilter.Bound($0) }, to: to.flatMap { EventFilter.Bound($0) },
      servers: try server.map { try Self.server($0, symbols) },
      group: try group.map { try Self.group($0, symbols) })
  }

  /// Accepts the name that reports print, and any name that the trace uses.
  private static func server(_ name: String, _ symbols: TraceSymbols) throws -> ServerID {
    let identified = symbols.servers.filter { !symbols.isNamedByFile($0) }
    let servers = identified + symbols.servers.filter(symbols.isNamedByFile)
    func find() -> ServerID? {
      let sentences = Sentences(symbols: symbols)
      return servers.first { sentences.name($0) == name }
        ?? servers.first { symbols.displayName($0) == name || symbols.allNames(of: $0).contains(name) }
    }
    if let found = symbols.withOriginals(find) ?? find() { return symbols.canonical(found) }
    let sentences = Sentences(symbols: symbols)
    let names = Set(servers.map { sentences.name(symbols.canonical($0)) }).sorted(by: NaturalOrder.isBefore)
    throw ValidationError(
      "Unknown server '\(ReadingError.escape(name))'. The trace has \(names.joined(separator: ", ")).")
  }

  private static func group(_ name: String, _ symbols: TraceSymbols) throws -> GroupID {
    func find() -> GroupID? { symbols.groups.first { symbols[$0] == name } }
    if let group = symbols.withOriginals(find) ?? find() { return group }
    let sentences = Sentences(symbols: symbols)
    let names = symbols.groups.map { sentences.name($0) }.joined(separator: ", ")
    throw ValidationError("Unknown group '\(ReadingError.escape(name))'. The trace has \(names).")
  }
}
