package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the NDJSON traces of hashicorp/raft with Specula's instrumentation.
///
/// Only lines with `"tag":"trace"` are events. `github.com/specula-org/specula-case-studies`, `hashicorp-raft`.
///
/// A server's goroutines log independently, and starts, appends, truncations and snapshots have no line.
/// Nothing is therefore concluded from a line's absence or from the order of two servers' lines:
/// - A commit may appear before its acknowledgement, and a vote request before the candidate's own line.
/// - Sending a vote request is not logged.
/// - A refused vote that a candidate receives may stand for a lost response.
/// - The configuration in force is not logged.
package struct SpeculaTraceReader: TraceReader, TaggedLineReader {
  package private(set) var dialect: SourceDialect
  package internal(set) var tally = ReadingTally()

  let lines: LineReader
  let file: FileID
  var scanner: SpeculaLineScanner
  private var interpreter = SpeculaInterpreter()

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, symbols: TraceSymbols) {
    self.lines = lines
    file = symbols.file(lines.name)
    scanner = SpeculaLineScanner(symbols: symbols)
    dialect = SourceDialect()
    dialect.durability = .onEvidence
    dialect.configurationUse = .onAppend
    dialect.divergences = DivergenceSet(.untracedMessages, .acknowledgesLastIndex, .repeatsVotes)
  }

  /// Whether a line of the first bytes has the tag, an event name, a server ID and one of hashicorp's role names.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    SpeculaLineScanner.recognizes(prefix, byKey: #""role""#)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try readBatch(into: &events)
  }

  mutating func append(
    _ line: SpeculaLine, at position: SourcePosition, to events: inout [TraceEvent]
  ) throws(MissingField) {
    try interpreter.append(line, at: position, to: &events)
  }

  mutating func forgetAfterLoss() { interpreter.forgetServers() }
}
