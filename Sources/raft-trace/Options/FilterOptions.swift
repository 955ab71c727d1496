import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The part of a trace that is drawn.
struct FilterOptions: ParsableArguments {
  @Option(help: ArgumentHelp("First line or term to draw, such as 120 or t4.", valueName: "line|term"))
  var from: String?

  @Option(help: ArgumentHelp("Last line or term to draw, such as 180 or t6.", valueName: "line|term"))
  var to: String?

  @Option(help: ArgumentHelp("Draw only this server's events. May be repeated.", valueName: "name"))
  var server: [String] = []

  @Option(help: "Draw only this Raft group's events.")
  var group: String?

  @Option(help: "Draw only the client operations on this key.")
  var key: String?

  @OptionGroup var window: WindowOptions

  /// Whether lines, terms, times, servers or a key are chosen; a group alone does not count.
  var isNarrowing: Bool {
    from != nil || to != nil || !server.isEmpty || key != nil || window.since != nil || window.until != nil
  }

  /// The error for filters that leave nothing.
  static var noMatch: any Error {
    Console.fail("no event matches --from, --to, --since, --until, --server, --group and --key", .undecided)
  }

  func validate() throws {
    for bound in [from, to].compactMap({ $0 }) where EventFilter.Bound(bound) == nil {
      throw ValidationError("'\(bound)' must be a line number, such as 120, or a term, such as t4.")
    }
  }

  /// Resolves the names and the period, once the trace has been checked with `window.statistics`.
  func resolved(_ result: CheckResult) throws -> EventFilter {
    let symbols = result.symbols
    var filter = EventFilter(
      from: from.flatMap { EventFilter.Bound($0) }, to: to.flatMap { EventFilter.Bound($0) },
      servers: try server.map { try Self.server($0, symbols) },
      group: try group.map { try Self.group($0, symbols) })
    filter.key = try key.map { try Self.key($0, symbols) }
    filter.period = result.diagnosis.statistics?.period
    try window.requireApplied(by: result.diagnosis.statistics)
    return filter
  }

  /// Accepts a key with or without the quotation marks that a history has around it.
  private static func key(_ text: String, _ symbols: TraceSymbols) throws -> NameID {
    func find() -> NameID? {
      let names = (0..<UInt32(symbols.names.count)).lazy.map { NameID($0) }
      return names.first { symbols[$0] == "\"\(text)\"" } ?? names.first { symbols[$0] == text }
    }
    // Under `--redact`, the user may give the original name or its pseudonym.
    if let key = symbols.withOriginals(find) ?? find() { return key }
    throw ValidationError("No client operation has the key '\(ReadingError.escape(text))'.")
  }

  /// Accepts the name that reports print, and any name that the trace uses.
  private static func server(_ name: String, _ symbols: TraceSymbols) throws -> ServerID {
    let identified = symbols.servers.filter { !symbols.isNamedByFile($0) }
    let servers = identified + symbols.servers.filter(symbols.isNamedByFile)
    func find() -> ServerID? {
      let spellings = [Sentences(symbols: symbols), Sentences(forDiagrams: symbols)]
      return servers.first { server in spellings.contains { $0.name(server) == name } }
        ?? servers.first { symbols.displayName($0) == name || symbols.allNames(of: $0).contains(name) }
    }
    if let found = symbols.withOriginals(find) ?? find() { return symbols.canonical(found) }
    let sentences = Sentences(symbols: symbols)
    let names = Set(servers.map { sentences.name(symbols.canonical($0)) }).sorted(by: NaturalOrder.isBefore)
    throw ValidationError(
      "Unknown server '\(ReadingError.escape(name))'. The trace has \(names.joined(separator: ", ")).")
  }

  private static func group(_ name: String, _ symbols: TraceSymbols) throws -> GroupID {
    func find() -> GroupID? {
      symbols.groups.first { symbols[$0] == name }
        ?? symbols.groups.first { symbols.lifetimeName(of: $0) == name.lowercased() }
    }
    if let group = symbols.withOriginals(find) ?? find() { return group }
    let sentences = Sentences(symbols: symbols)
    let names = symbols.groups.map { symbols.lifetimeName(of: $0) ?? sentences.name($0) }.joined(
      separator: ", ")
    throw ValidationError("Unknown group '\(ReadingError.escape(name))'. The trace has \(names).")
  }
}
