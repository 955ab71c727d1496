package import TraceCore
package import TraceEvidence

/// The names, numbers and quotations from which facts and warnings build their sentences.
///
/// A report provides them, so that a server has the same name everywhere and text from a log is safe to print.
package protocol Wording {
  func name(_ server: ServerID) -> String
  func name(_ file: FileID) -> String
  func name(_ name: NameID) -> String
  func name(_ party: Party) -> String
  /// A list of servers in running text.
  func names(_ servers: [ServerID]) -> String
  /// The ID that the logs use for the server.
  func identity(of server: ServerID) -> String
  func members(_ configuration: ConfigurationID) -> String
  /// A noun phrase without an article: "slow disk".
  func name(_ trouble: TroubleReport.Trouble) -> String

  /// A program's own words, with control characters spelled out.
  func text(_ detail: NameID) -> String
  /// Words of a log that are not among the symbols, safe to print and under `--redact` with pseudonyms.
  func quotation(_ text: String) -> String
  func escaped(_ text: String) -> String
  func meaning(ofTesterMessage message: String) -> String?

  /// The time of day of a line; nil if it has no timestamp.
  func time(of line: SourcePosition) -> String?
  func grouped(_ number: Int) -> String
  func count(_ number: Int, _ one: String, _ many: String?) -> String
  func times(_ number: Int) -> String
  func list(_ items: [String], _ conjunction: String) -> String

  func duration(_ nanoseconds: Int64) -> String
  /// A duration that is rounded up.
  func duration(atMost nanoseconds: Int64) -> String
  /// Nil if neither bound says anything.
  func duration(_ bounds: DurationBounds) -> String?

  func sentence(_ witness: Witness) -> String
  func sentence(_ statement: Statement, of server: ServerID) -> String
  func absence(of step: MissingStep) -> String
}

extension Wording {
  package func count(_ number: Int, _ noun: String) -> String { count(number, noun, nil) }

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
    return index == nil && term == nil
      ? "last entry unknown" : parts.compactMap { $0 }.joined(separator: ", ")
  }

  /// The end of a sentence: the program's own words after a colon, or a full stop.
  package func ending(with detail: NameID?) -> String {
    guard let detail else { return "." }
    let (text, width) = (text(detail), 120)
    return ": “\(text.count > width ? text.prefix(width - 1) + "…" : text[...])”"
  }

  /// Up to three servers by name, and more of them by number.
  package func few(_ servers: [ServerID]) -> String {
    servers.count > 3 ? "\(name(servers[0])) and \(servers.count - 1) other servers" : names(servers)
  }
}

extension DurationBounds {
  package init(exactly duration: Observed<Int64>, clock: ServerID) {
    self.init(lower: duration, upper: duration, clock: clock)
  }
}
