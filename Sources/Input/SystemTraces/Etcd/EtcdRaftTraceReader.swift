// SystemTraces takes the structured records of other systems, and hands on events. These are the traces of
// instrumented libraries, data directories (the folder Durable) and client histories (`ClientHistoryReader`).
// Each format has a folder with its own `TraceReader`. Start with `EtcdRaftTraceReader`, which is typical:
// `EtcdRaftLineScanner` parses a line, and `EtcdRaftInterpreter` turns it into events.

package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the NDJSON traces of etcd's raft library, built with its tag `with_tla`.
///
/// Only lines with `"tag":"trace"` are events. `github.com/etcd-io/raft`: `state_trace.go`, `tla/Traceetcdraft.tla`.
///
/// The dialect is complete until a line cannot be read. The library does not record the following, so their absence proves
/// nothing:
/// - PreVote, TimeoutNow and ReadIndex messages, forwarded proposals, ticks and crashes. A term may rise, a leader may step down
///   and an election may begin without a visible message.
/// - Actual transmission. `Send…` is recorded when a message is queued in memory, and a response leaves only after what it
///   promises is persisted. A crash between the two undoes both.
/// - The origin of the initial log: a snapshot, or a first configuration committed by `Bootstrap`. Those entries may have term 1
///   on a server in term 0, before the election of term 1. During startup the library shows zeros for its stored state, which the
///   reader ignores.
/// - Learners. Configurations show only voters, so `learners` is always empty, and a learner's role is follower.
/// - The source of an acknowledged index: the end of the request, the end of a snapshot, or the follower's existing commit index.
///   Responses to heartbeats and to leaders of earlier terms acknowledge nothing.
/// - The leader's commit index in a heartbeat, which the leader lowers to what the follower has acknowledged.
/// - Snapshots' terms, and their installation, which shows only in the follower's next line.
/// - Whether a proposed change of a single voter goes through a joint configuration.
package struct EtcdRaftTraceReader: TraceReader, TaggedLineReader {
  /// No longer complete once a line could not be read.
  package private(set) var dialect: SourceDialect
  package internal(set) var tally = ReadingTally()

  let lines: LineReader
  let file: FileID
  var scanner: EtcdRaftLineScanner
  private var interpreter: EtcdRaftInterpreter

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, symbols: TraceSymbols) {
    self.lines = lines
    file = symbols.file(lines.name)
    scanner = EtcdRaftLineScanner(symbols: symbols)
    interpreter = EtcdRaftInterpreter(symbols: symbols)
    dialect = SourceDialect()
    dialect.durability = .onEvidence
    dialect.configurationUse = .onApply
    dialect.isComplete = true
    dialect.showsMessages = true
    dialect.divergences = DivergenceSet(.untracedMessages, .acknowledgesCommitted, .heartbeatsShowMatch)
  }

  /// Whether a line of the first bytes has the tag, an event name, a server ID and one of etcd's role names.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    EtcdRaftLineScanner.recognizes(prefix, byKey: #""role""#)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try readBatch(into: &events)
  }

  mutating func append(
    _ line: EtcdRaftLine, at position: SourcePosition, to events: inout [TraceEvent]
  ) throws(MissingField) {
    try interpreter.append(line, at: position, to: &events)
  }

  /// The lost line may have been a restart, so all remembered state is discarded.
  mutating func forgetAfterLoss() {
    dialect.isComplete = false
    interpreter.forgetServers()
  }
}
