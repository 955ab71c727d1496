/// Writes the native format into a buffer, which the caller drains with `takeBytes()`.
///
/// Normative: `Documentation/TraceFormat.md`. The same events give the same bytes, and reading them back gives the same events.
/// To keep gaps and everything else that a verdict depends on, pass each batch of a `TraceInput` to `write(_:in:)`.
public struct NativeTraceWriter {
  let symbols: TraceSymbols
  var json = JSONWriter()
  /// The servers that were written, if they are being collected.
  var mentionedServers: Set<ServerID>?

  /// The latest state of each server with its text, indexed by server number modulo the count.
  var observations = [ParsedObject](repeating: ParsedObject(placeholder: Observation()), count: 8)

  private let file: FileID?
  /// The number of the line that is written next; line 1 is the header.
  private var line: UInt32 = 2
  private var recorder: DirectiveRecorder
  /// The number of the source whose events are being written.
  private var source = 0
  /// The numbers of the unordered parts of files, in the order of their first appearance.
  private var parts: [FileID: Int] = [:]
  /// Whether batches are being written, which `finish` must end.
  private var expectsBatches = false
  /// The logs that the events came from, which are written after them.
  private var logs: [KeptLog] = []
  /// The behaviors that the events were derived from, which are also written after them.
  private var behaviors: [GroupID: CheckedBehavior] = [:]
  /// Nil until an item gives it.
  private(set) var kind: RunKind?
  /// The header with its number of bytes, as long as it can still get the kind of the run.
  private var bufferedHeader: (header: NativeHeader, length: Int)?

  /// Begins a trace with its header.
  ///
  /// `fileName` is the name that the trace will be read under; an event that is written to the line it came from needs no `at`.
  public init(
    symbols: TraceSymbols, dialect: SourceDialect, producer: String? = nil, fileName: String? = nil
  ) {
    self.symbols = symbols
    file = fileName.map { symbols.file($0) }
    recorder = DirectiveRecorder(symbols: symbols, headerDialect: dialect)
    let header = NativeHeader(dialect: dialect, producer: producer)
    header.write(to: &json)
    bufferedHeader = (header, json.bytes.count)
  }

  /// The number of buffered bytes.
  public var byteCount: Int { json.bytes.count }

  /// Removes and returns the buffered bytes.
  public mutating func takeBytes() -> [UInt8] {
    let bytes = json.bytes
    bufferedHeader = nil
    json.bytes = []
    json.bytes.reserveCapacity(min(bytes.count + bytes.count / 8, 1 << 21))
    return bytes
  }

  public mutating func write(_ event: TraceEvent) {
    recorder.note(event)
    writeObject(of: event)
    endLine()
  }

  mutating func endLine() {
    json.newline()
    line &+= 1
  }

  mutating func writeObject(of event: TraceEvent) {
    json.beginObject()
    json.member("event", verbatim: event.name.rawValue)
    write("server", event.server)
    // A reader derives the lifetimes again, but cannot derive a cluster ID.
    let group = symbols.loggedGroup(of: event.group)
    if group != TraceSymbols.defaultGroup { write("group", group) }
    writeDetails(of: event.kind)
    if let removed = event.summarizes {
      json.member("summarizes", verbatim: removed.rawValue)
    }
    if let log = event.observedLog {
      writeObservation(event.observation, with: log)
    } else {
      writeObservation(event.observation, of: event.server)
    }
    if let state = event.volatileState { write(state) }
    if case .known(let clock) = event.clock { write("clock", clock) }
    write("time", event.time)
    if needsOrigin(event.position) { writeOrigin(event.position) }
    if source != 0 { write("source", number: source) }
    if !event.alwaysLogs.isEmpty { write(event.alwaysLogs) }
    if event.rpc != nil || event.position.caller != nil { writeRecorderKeys(event) }
    if event.skippedSteps > 0 { json.member("skipped", UInt64(event.skippedSteps)) }
    json.endObject()
  }

  /// Writes the events of a batch, with the directives that make a check of the output agree with a check of the input.
  package mutating func write(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    expectsBatches = true
    writeIdentityChanges()
    // Whether an item is written may depend on the number of sources.
    if !events.isEmpty { source = recorder.number(ofSource: batch.source) }
    write(items: batch.items.filter(\.precedesEvents))
    if !events.isEmpty { write(events, ofSource: batch.source, dialect: batch.dialect) }
    write(items: batch.items.filter { !$0.precedesEvents })
    if !batch.logs.isEmpty { logs = batch.logs }
    // The header must not depend on when the buffer is drained.
    if !events.isEmpty { bufferedHeader = nil }
  }

  /// Ends a trace that was written in batches with the display names that no event gives, the errors of logs, and a model's states.
  public mutating func finish() {
    guard expectsBatches else { return }
    expectsBatches = false
    writeDisplayNames()
    if !logs.contains(where: \.lacksCauses) {
      for var log in logs {
        // A test's own messages may hold anything, and only a known cause adds to its report.
        if kind != .cluster { log.errors.groups.removeAll { $0.match == nil } }
        write(log)
      }
    }
    write(behaviors: behaviors)
  }

  package mutating func write(
    _ events: some Sequence<TraceEvent>, ofSource input: Int, dialect: SourceDialect
  ) {
    source = recorder.number(ofSource: input)
    declare(dialect, ofSource: source)
    write(events)
  }

  package mutating func write(items: [TraceItem]) {
    for item in items {
      switch item {
      case .note(.kind(let kind, let isDeclared)): note(kind, isDeclared: isDeclared)
      case .note(.behavior(let behavior, let group)): behaviors[group] = behavior
      default: for directive in recorder.directives(for: item) { write(directive) }
      }
    }
  }

  /// Puts the kind of the run into the header, unless the dialect implies it or the header can no longer change.
  mutating func note(_ kind: RunKind, isDeclared: Bool) {
    self.kind = kind
    guard let buffered = bufferedHeader else { return }
    var header = buffered.header
    header.kind = isDeclared || kind != RunKind(impliedBy: header.dialect) ? kind : nil
    var line = JSONWriter()
    header.write(to: &line)
    json.bytes.replaceSubrange(..<buffered.length, with: line.bytes)
    bufferedHeader = (header, line.bytes.count)
  }

  /// Writes what a verdict needs to know about the servers and files of a few events, before those are written.
  package mutating func writeIdentities(ofServersIn events: [TraceEvent]) {
    // A throwaway writer collects the servers that the events mention.
    var trial = NativeTraceWriter(symbols: symbols, dialect: SourceDialect())
    trial.mentionedServers = []
    trial.write(events)
    let files = Set(events.map { symbols[$0.position.file] })
    for directive in recorder.identityDirectives(servers: trial.mentionedServers ?? [], files: files) {
      write(directive)
    }
  }

  /// Records that exactly these links are cut from here on.
  package mutating func cut(_ links: Set<TestNotes.Link>) {
    for directive in recorder.directives(cutting: links) { write(directive) }
  }

  mutating func declare(_ dialect: SourceDialect, ofSource source: Int) {
    if let directive = recorder.directive(for: dialect, ofSource: source) { write(directive) }
  }

  mutating func writeIdentityChanges() {
    for directive in recorder.identityDirectives() { write(directive) }
  }

  mutating func writeDisplayNames() {
    for directive in recorder.displayNameDirectives() { write(directive) }
  }

  private mutating func write(_ directive: NativeDirective) {
    directive.write(to: &json)
    line &+= 1
  }

  private mutating func write(_ steps: LoggedSteps) {
    json.member("alwaysLogs", verbatim: steps.all.map(\.rawValue))
  }

  /// Writes `rpc` and `caller`.
  private mutating func writeRecorderKeys(_ event: TraceEvent) {
    json.member("rpc", event.rpc)
    guard let caller = event.position.caller else { return }
    json.member("caller", verbatim: symbols[caller])
  }

  mutating func writePlace(of position: SourcePosition) {
    write("at", position)
    if symbols.located(position) != position {
      json.member("joinedAt", verbatim: symbols.legibleDescription(position, isLocated: false))
    }
  }

  private mutating func writeOrigin(_ position: SourcePosition) {
    writePlace(of: position)
    if case let lines = position.context.numbers, !lines.isEmpty { json.member("contextLines", lines) }
    guard symbols.isPart(position.file) else { return }
    let part = parts[position.file] ?? parts.count + 1
    parts[position.file] = part
    write("part", number: part)
  }

  private mutating func write(_ key: StaticString, number: Int) {
    json.member(key, number)
  }

  /// Line 0 marks a generated event, which has no origin.
  private func needsOrigin(_ position: SourcePosition) -> Bool {
    position.line > 0 && (position.file != file || position.line != line || position.state > 0)
  }
}
