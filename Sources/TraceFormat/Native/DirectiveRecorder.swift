/// Chooses the directives that a writer needs so that its output is checked exactly as its input was.
///
/// It tracks what a reader of the output knows so far, and records only what that reader could not derive.
struct DirectiveRecorder {
  private let symbols: TraceSymbols
  private let headerDialect: SourceDialect
  /// Maps the input's source numbers to the output's, which count in the order of first appearance.
  private var sources: [Int: Int] = [:]
  private var dialects: [Int: SourceDialect] = [:]
  /// The number of `symbols.identityChanges` that were already returned as directives.
  private var recordedChanges = 0
  private var displayNames: [ServerID: NameID] = [:]
  private var cutLinks: Set<TestNotes.Link> = []

  init(symbols: TraceSymbols, headerDialect: SourceDialect) {
    self.symbols = symbols
    self.headerDialect = headerDialect
  }

  /// The number under which a source of the input is written.
  mutating func number(ofSource source: Int) -> Int {
    if let number = sources[source] { return number }
    sources[source] = sources.count
    return sources.count - 1
  }

  /// The directive that declares a source's dialect; nil if the reader already has it.
  mutating func directive(for dialect: SourceDialect, ofSource source: Int) -> NativeDirective? {
    guard dialect != dialects[source] ?? headerDialect else { return nil }
    dialects[source] = dialect
    return NativeDirective(.source, source: source, dialect: dialect)
  }

  /// Empty if a reader of the output derives the item again.
  mutating func directives(for item: TraceItem) -> [NativeDirective] {
    switch item {
    case .gap(let input, let location):
      let source = number(ofSource: input)
      dialects[source, default: headerDialect].noteGap(at: location)
      return NativeDirective.all(for: .gap(source: source, location: location), symbols)
    case .declaration([], .order) where sources.count > 1: return []
    case .declaration, .note: return NativeDirective.all(for: item, symbols)
    }
  }

  /// The directives for what the readers have learned about servers and files since the last call.
  mutating func identityDirectives() -> [NativeDirective] {
    let changes = symbols.identityChanges[recordedChanges...]
    recordedChanges = symbols.identityChanges.count
    for case .sameServer(let first, let second) in changes where displayNames[second] == nil {
      displayNames[second] = displayNames[first]
    }
    return changes.map(directive(for:))
  }

  /// The directives that a verdict on an excerpt needs, given the servers and the files that the excerpt mentions.
  func identityDirectives(servers: Set<ServerID>, files: Set<String>) -> [NativeDirective] {
    var changes: [IdentityChange] = []
    for change in symbols.identityChanges {
      switch change {
      case .reversed(let file), .unordered(.ties, let file):
        if files.contains(symbols[file]) { changes.append(change) }
      case .unordered(.all, _): changes.append(change)
      case .sameServer, .alias, .ambiguous, .cluster: break
      }
    }
    for server in symbols.sortedByName(Array(servers)) where symbols.canonical(server) != server {
      changes.append(.sameServer(server, as: symbols.canonical(server)))
    }
    for server in symbols.sortedByName(Array(Set(servers.map(symbols.canonical)))) {
      if symbols.isDoubtful(server) { changes.append(.ambiguous(server, with: server)) }
      // For a server that is named after its file, an alias shows that other servers' lines can identify it.
      if symbols[server].hasPrefix(FileServers.prefix),
        let alias = symbols.allNames(of: server).dropFirst().first
      {
        changes.append(.alias(server, alias))
      }
    }
    return changes.map(directive(for:))
  }

  /// Notes the display name that a reader takes from an event.
  mutating func note(_ event: TraceEvent) {
    if case .serverNamed(let name) = event.kind { displayNames[symbols.canonical(event.server)] = name }
  }

  /// The directives after which exactly these links are cut.
  mutating func directives(cutting links: Set<TestNotes.Link>) -> [NativeDirective] {
    defer { cutLinks = links }
    return directives(for: cutLinks.subtracting(links), state: "up")
      + directives(for: links.subtracting(cutLinks), state: "down")
  }

  private func directives(for links: Set<TestNotes.Link>, state: String) -> [NativeDirective] {
    let ends = links.map { (symbols.legibleName($0.source), symbols.legibleName($0.destination)) }
    return ends.sorted(by: <).map { NativeDirective(.link, [.server: $0.0, .other: $0.1, .state: state]) }
  }

  /// The directives for the display names that no event gives.
  func displayNameDirectives() -> [NativeDirective] {
    let servers = symbols.servers.filter {
      symbols.canonical($0) == $0 && symbols.declaredDisplayName($0) != displayNames[$0]
    }
    return symbols.sortedByName(servers).map { server in
      let name = symbols.declaredDisplayName(server).map { symbols.names.legible($0.rawValue) }
      return NativeDirective(.displayName, [.server: symbols.legibleName(server), .name: name])
    }
  }

  private func directive(for change: IdentityChange) -> NativeDirective {
    switch change {
    case .sameServer(let server, let other):
      NativeDirective(
        .sameServer, [.server: symbols.legibleName(server), .other: symbols.legibleName(other)])
    case .alias(let server, let name):
      NativeDirective(.alias, [.server: symbols.legibleName(server), .name: name])
    case .ambiguous(let server, let other):
      NativeDirective(.ambiguous, [.server: symbols.legibleName(server), .other: symbols.legibleName(other)])
    case .cluster(let server, let group, let source):
      NativeDirective(
        .cluster,
        [
          .server: symbols.legibleName(server), .name: NativeDirective.name(of: group, symbols),
          .group: NativeDirective.name(of: source, symbols),
        ])
    case .reversed(let file): NativeDirective(.reversed, [.file: symbols.fileNames.legible(file.rawValue)])
    case .unordered(let events, let file):
      NativeDirective(events == .ties ? .tied : .unordered, [.file: symbols.fileNames.legible(file.rawValue)])
    }
  }
}
