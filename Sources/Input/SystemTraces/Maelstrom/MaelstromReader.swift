package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the messages of a Raft implementation that runs under Maelstrom.
///
/// `github.com/jepsen-io/maelstrom`, `doc/protocol.md`. A line is a message, as in a node's log or in the
/// output of `--log-net-send`. An `init` message is the start of its node, and `msg_id` pairs requests with responses.
package struct MaelstromReader: TraceReader {
  /// What must be added to each kind of index, because some implementations count entries from 0.
  private struct Offsets {
    var vote: Int = 0
    var append: Int = 0
    /// Nil if the commit index may be either the last index or the number of entries.
    var commit: Int? = 0
  }

  package private(set) var dialect = SourceDialect()
  package private(set) var tally = ReadingTally()

  private static let batchLineCount = 256

  private let lines: LineReader
  private let symbols: TraceSymbols
  private let file: FileID
  private let parser: RecordParser
  private var layout: EntryLayout
  private var offsets = Offsets()
  private var printed = PrintedMessages()
  /// Whether sending and receiving have separate lines; otherwise one line stands for both.
  private let hasBothDirections: Bool

  package init(_ lines: LineReader, symbols: TraceSymbols, options: RecordOptions = RecordOptions()) {
    parser = RecordParser(options.lexicon)
    layout = EntryLayout(options.lexicon)
    self.lines = lines
    self.symbols = symbols
    file = symbols.file(lines.name)
    dialect.showsMessages = true
    dialect.coverage = .whole
    let sample = Self.messages(in: lines.prefix(LineReader.probeLength), parser)
    hasBothDirections = Set(sample.compactMap(\.direction)).count == 2
    // An index of -1 stands for an empty log, so the implementation counts that index from 0.
    if sample.contains(where: { $0[.lastIndex]?.number == -1 }) { offsets.vote = 1 }
    if sample.contains(where: { $0[.prevIndex]?.number == -1 }) {
      offsets.append = 1
      offsets.commit = nil
    }
    if sample.contains(where: { $0.leaderCommit == -1 }) { offsets.commit = 1 }
    if let first = options.firstIndex {
      offsets = Offsets(vote: 1 - first, append: 1 - first, commit: 1 - first)
    }
    for line in sample {
      guard let term = line[.term]?.number, let entries = line.entries,
        let previous = line[.prevIndex]?.number
      else { continue }
      layout.learn(from: entries, EntryLayout.Bounds(term: term, firstIndices: previous + 1...previous + 1))
    }
  }

  /// Whether the first bytes of a file have a Raft message in this format.
  package static func recognizes(_ prefix: [UInt8], options: RecordOptions = RecordOptions()) -> Bool {
    messages(in: prefix, RecordParser(options.lexicon)).contains { $0.type != nil }
  }

  private static func messages(in prefix: [UInt8], _ parser: RecordParser) -> [MaelstromLine] {
    // Every file is tested for this format, so most must be ruled out without parsing.
    let keys: [StaticString] = [#""dest""#, ":dest ", ":dest=>", "'dest'", " dest: "]
    guard keys.contains(where: { Platform.firstOffset(of: $0, in: prefix.span) != nil }) else { return [] }
    var printed = PrintedMessages()
    return prefix.split(separator: UInt8(ascii: "\n")).compactMap { line in
      (printed.add(Array(line), number: 0) ?? printed.completed(parser)).flatMap {
        MaelstromLine($0.text, parser)
      }
    }
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    for _ in 0..<Self.batchLineCount {
      guard let place = try nextLine() else {
        guard let number = printed.unfinishedLine else { return false }
        printed = PrintedMessages()
        throw incomplete(number)
      }
      let bytes = lines.withBytes(of: place) { $0.copied }
      let before = events.count
      if let (text, number) = printed.add(bytes, number: place.number) ?? printed.completed(parser) {
        if let line = MaelstromLine(text, parser) {
          try append(line, number, to: &events)
        } else if MaelstromLine.isDamaged(text) || number != place.number {
          throw incomplete(number)
        }
      }
      tally.events += events.count - before
      if events.count == before { tally.linesWithoutEvents += 1 }
    }
    return true
  }

  private mutating func incomplete(_ line: Int) -> ReadingError {
    malformed("an incomplete message", expected: "a JSON, EDN, Ruby or Python object", line)
  }

  private mutating func nextLine() throws(ReadingError) -> LineReader.Line? {
    do throws(ReadingError) {
      guard let line = try lines.next() else { return nil }
      tally.lines += 1
      return line
    } catch {
      if error.line != nil {
        tally.lines = tally.lines + 1
        tally.badLines = tally.badLines + 1
      }
      throw error
    }
  }

  private mutating func malformed(_ found: String, expected: String, _ line: Int) -> ReadingError {
    tally.badLines += 1
    return ReadingError(file: lines.name, line: line, kind: .malformed(found: found, expected: expected))
  }

  private mutating func append(_ line: MaelstromLine, _ number: Int, to events: inout [TraceEvent])
    throws(ReadingError)
  {
    let position = SourcePosition(file: file, line: UInt32(clamping: number))
    let direction = hasBothDirections ? line.direction : nil
    if line.isInit, direction != .sent {
      var start = TraceEvent(server: symbols.server(line.destination), position: position, kind: .start)
      if let voters = line.nodeIDs, !voters.isEmpty {
        start.observation.configuration = .known(
          symbols.configuration(Configuration(voters: voters.map(symbols.server))))
      }
      return events.append(start)
    }
    guard let type = line.type else {
      // An unknown message with a term may carry votes or entries.
      if line[.term] != nil { dialect.coverage = .partial }
      return
    }
    let message: Message
    do throws(MissingField) {
      message = try draft(line, type).finish()
    } catch {
      throw malformed("\(type.rawValue) without \(error.field)", expected: "this field", number)
    }
    let rpc = (line.replyTo ?? line[.requestID]).flatMap { UInt64($0.text) }
    let isPaired = line.replyTo != nil || type.rawValue.hasSuffix("Request")
    func event(_ server: String, _ kind: EventKind) -> TraceEvent {
      var event = TraceEvent(server: symbols.server(server), position: position, kind: kind)
      event.rpc = isPaired ? rpc : nil
      return event
    }
    if direction != .received { events.append(event(line.source, .messageSent(message))) }
    if direction != .sent { events.append(event(line.destination, .messageReceived(message))) }
  }

  private mutating func draft(_ line: MaelstromLine, _ type: MessageType) -> MessageDraft {
    func index(_ value: Int?, _ offset: Int?) -> Observed<LogIndex> {
      guard let value, let offset, value >= -offset else { return .unknown }
      return .known(LogIndex(UInt64(value + offset)))
    }
    var draft = MessageDraft()
    draft.type = type
    draft.source = .known(symbols.server(line.source))
    draft.destination = .known(symbols.server(line.destination))
    draft.term = Self.term(line[.term]?.number)
    draft.lastLogIndex = index(line[.lastIndex]?.number, offsets.vote)
    draft.lastLogTerm = Self.term(line[.lastTerm]?.number)
    draft.voteGranted = Observed((line[.granted] ?? line[.vote] ?? line[.success])?.boolean)
    draft.prevLogIndex = index(line[.prevIndex]?.number, offsets.append)
    draft.prevLogTerm = Self.term(line[.prevTerm]?.number)
    draft.leaderCommit = index(line.leaderCommit, offsets.commit)
    draft.success = Observed(line[.success]?.boolean)
    if draft.success == .known(true) { draft.matchIndex = index(line[.matchIndex]?.number, offsets.append) }
    draft.lastIncludedIndex = index(line[.snapshotIndex]?.number, offsets.append)
    draft.lastIncludedTerm = Self.term(line[.snapshotTerm]?.number)
    if let entries = line.entries { draft.entries = batch(entries, after: draft.prevLogIndex.value) }
    return draft
  }

  private mutating func batch(_ entries: [PrintedEntry], after previous: LogIndex?) -> EntryBatch {
    guard let previous else { return EntryBatch(count: entries.count) }
    return EntryBatch(
      entries.enumerated().map { offset, printed in
        let entry = layout.entry(printed, symbols)
        return LogEntry(
          index: previous.adding(UInt64(offset + 1)), term: Self.term(entry.term),
          payload: Observed(entry.command))
      })
  }

  private static func term(_ number: Int?) -> Observed<Term> {
    Observed(number.map { Term(UInt64(max($0, 0))) })
  }
}
