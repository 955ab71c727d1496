package import RaftTraceChecker
import TraceFormat

/// The names, numbers and quotations from which sentences are built; text from a log is made safe to print.
extension StatisticsSentences {
  package func name(_ server: ServerID) -> String {
    isPaste ? name(Party.server(server)) : sentences.name(server)
  }
  package func name(_ file: FileID) -> String { VisibleText.name(sentences.symbols[file]) }
  package func name(_ name: NameID) -> String { VisibleText.name(sentences.symbols[name]) }
  /// A noun phrase without an article: "slow disk".
  package func name(_ trouble: Trouble) -> String { DiagnosticWords.name(trouble) }
  package func name(_ party: Party) -> String {
    switch party {
    case .server(let server):
      // A single file such as `paste.log` does not name its server.
      hasOneInput && sentences.symbols.isNamedByFile(server)
        && !sentences.name(server).contains(where: \.isNumber)
        ? "the server" : sentences.name(server)
    case .address(let address):
      // The first label of a long Kubernetes DNS name identifies the pod.
      address.count > 48 && !Redaction.isActive
        ? quotation(String(address.prefix { $0 != "." })) : quotation(address)
    case .file(let file):
      hasOneInput ? "the server" : "the server of \(LinePlaces(sentences.symbols).name(file))"
    }
  }
  /// The time of day of a line; nil if it has no timestamp.
  package func time(of line: SourcePosition) -> String? {
    line.time.map { String(ClockWords(sentences.symbols).time($0).prefix(8)) }
  }
  /// Words of a log that are not among the symbols, safe to print and under `--redact` with pseudonyms.
  package func quotation(_ text: String) -> String { VisibleText.escaped(Redaction.quotation(text)) }
  /// A list of servers in running text.
  package func names(_ servers: [ServerID]) -> String { sentences.names(servers) }
  /// The ID that the logs use for the server.
  package func identity(of server: ServerID) -> String { VisibleText.name(sentences.symbols[server]) }

  /// A program's own words, with control characters spelled out.
  package func text(_ detail: NameID) -> String { VisibleText.escaped(sentences.symbols[detail]) }
  package func escaped(_ text: String) -> String { VisibleText.escaped(text) }

  package func grouped(_ number: Int) -> String { Numerals.grouped(number) }
  package func count(_ number: Int, _ one: String, _ many: String? = nil) -> String {
    Numerals.count(number, one, many)
  }
  package func times(_ number: Int) -> String { Numerals.times(number) }
  package func list(_ items: [String], _ conjunction: String) -> String { Numerals.list(items, conjunction) }

  package func duration(_ length: Duration) -> String { DurationWords.text(length) }
  /// A duration that is rounded up.
  package func duration(atMost length: Duration) -> String { DurationWords.text(atMost: length) }
  /// Nil if neither bound says anything.
  package func duration(_ bounds: DurationBounds) -> String? { DurationWords.text(bounds) }

  package func entries(_ number: Int) -> String { count(number, "entry", "entries") }

  package func term(_ term: Term?) -> String { term.map { "term \($0)" } ?? "an unknown term" }

  /// The duration after a preposition, with a leading blank; empty if it is unknown.
  package func duration(_ bounds: DurationBounds?, after preposition: String) -> String {
    bounds.flatMap { duration($0) }.map { " \(preposition) \($0)" } ?? ""
  }

  /// A duration that was measured, and may be zero.
  package func measured(_ bounds: DurationBounds) -> String {
    duration(bounds) ?? "less than the timestamps can show"
  }

  package func logEnd(_ index: LogIndex?, _ term: Term?) -> String {
    let parts = [index.map { "last index \($0)" }, term.map { "\(index == nil ? "last " : "")term \($0)" }]
    return String(joining: parts, with: ", ") ?? "last entry unknown"
  }

  /// The end of a sentence: the program's own words after a colon, or a full stop.
  package func ending(with detail: NameID?) -> String {
    guard let detail else { return "." }
    let text = text(detail)
    let width = 120
    return ": “\(text.count > width ? text.prefix(width - 1) + "…" : text[...])”"
  }

  /// Up to three servers by name, and more of them by number.
  package func few(_ servers: [ServerID]) -> String {
    servers.count > 3 ? "\(name(servers[0])) and \(servers.count - 1) other servers" : names(servers)
  }

  /// Up to three parties by name, and more of them by number.
  package func names(_ parties: [Party]) -> String {
    let all = distinctNames(parties)
    return list(all.count > 3 ? all.prefix(2) + ["\(all.count - 2) others"] : all, "and")
  }

  /// One name for each machine, in order.
  func distinctNames(_ parties: [Party]) -> [String] {
    let named = parties.map { name($0) }.uniqued
    // A host's lines may come under several programs' tags, such as `db1` and `db1 docker`.
    return named.filter { name in !named.contains { name.hasPrefix($0 + " ") } }.sorted(
      by: NaturalOrder.isBefore)
  }
}
