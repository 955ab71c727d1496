/// Reads the messages of a Raft implementation that runs under Maelstrom.
///
/// `github.com/jepsen-io/maelstrom`, `doc/protocol.md`. A line is a message, as in a node's log or in the
/// output of `--log-net-send`. An `init` message is the start of its node, and `msg_id` pairs requests with responses.
package struct MaelstromReader: TraceReader {
  /// What must be added to each kind of index, because some implementations count entries from 0.
  private struct Offsets {
    var vote: Int64 = 0
    var append: Int64 = 0
    /// Nil if the commit index may be either the last index or the number of entries.
    var commit: Int64? = 0
  }

  package private(set) var dialect = SourceDialect()
  package private(set) var tally = ReadingTally()

  private static let batchLineCount = 256

  private let lines: LineReader
  private let symbols: TraceSymbols
  private let file: FileID
  private var offsets = Offsets()
  private var printed = PrintedMessages()
  /// Whether sending and receiving have separate lines; otherwise one line stands for both.
  private let hasBothDirections: Bool

  package init(_ lines: LineReader, symbols: TraceSymbols) {
    (self.lines, self.symbols) = (lines, symbols)
    file = symbols.file(lines.name)
    (dialect.showsMessages, dialect.coverage) = (true, .whole)
    let sample = Self.messages(in: lines.prefix(LineReader.probeLength))
    hasBothDirections = Set(sample.compactMap(\.direction)).count == 2
    // An index of -1 stands for an empty log, so the implementation counts that index from 0.
    if sample.contains(where: { $0.lastLogIndex == -1 }) { offsets.vote = 1 }
    if sample.contains(where: { $0.prevLogIndex == -1 }) { (offsets.append, offsets.commit) = (1, nil) }
    if sample.contains(where: { $0.leaderCommit == -1 }) { offsets.commit = 1 }
  }

  /// Whether the first bytes of a file have a Raft message in this format.
  package static func recognizes(_ prefix: [UInt8]) -> Bool {
    messages(in: prefix).contains { $0.type != nil }
  }

  private static func messages(in prefix: [UInt8]) -> [MaelstromLine] {
    // Every file is tested for this format, so most must be ruled out without parsing.
    let keys: [StaticString] = [#""dest""#, ":dest ", ":dest=>", "'dest'", " dest: "]
    guard keys.contains(where: { Platform.firstOffset(of: $0, in: prefix.span) != nil }) else { return [] }
    var printed = PrintedMessages()
    return prefix.split(separator: UInt8(ascii: "\n")).compactMap { line in
      (printed.add(Array(line), number: 0) ?? printed.completed()).flatMap { MaelstromLine($0.text.span) }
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
      if let (text, number) = printed.add(bytes, number: place.number) ?? printed.completed() {
        if let line = MaelstromLine(text.span) {
          try append(line, number, to: &events)
        } else if MaelstromLine.isDamaged(text.span) || number != place.number {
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
      if error.line != nil { (tally.lines, tally.badLines) = (tally.lines + 1, tally.badLines + 1) }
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
      if let voters = line.body["nodeids"]?.list?.compactMap(\.text), !voters.isEmpty {
        start.observation.configuration = .known(
          symbols.configuration(Configuration(voters: voters.map(symbols.server))))
      }
      return events.append(start)
    }
    guard let type = line.type else {
      // An unknown message with a term may carry votes or entries.
      if line.body["term"] != nil { dialect.coverage = .partial }
      return
    }
    let message: Message
    do throws(MissingField) {
      message = try draft(line, type).finish()
    } catch {
      throw malformed("\(type.rawValue) without \(error.field)", expected: "this field", number)
    }
    let rpc = (line.body["inreplyto"]?.text ?? line.body["msgid"]?.text).flatMap { UInt64($0) }
    let isPaired = line.body["inreplyto"]?.text != nil || type.rawValue.hasSuffix("Request")
    func event(_ server: String, _ kind: EventKind) -> TraceEvent {
      var event = TraceEvent(server: symbols.server(server), position: position, kind: kind)
      event.rpc = isPaired ? rpc : nil
      return event
    }
    if direction != .received { events.append(event(line.source, .messageSent(message))) }
    if direction != .sent { events.append(event(line.destination, .messageReceived(message))) }
  }

  private func draft(_ line: MaelstromLine, _ type: MessageType) -> MessageDraft {
    func term(_ value: MaelstromValue?) -> Observed<Term> {
      Observed(value?.integer.map { Term(UInt64(max($0, 0))) })
    }
    func index(_ value: Int64?, _ offset: Int64?) -> Observed<LogIndex> {
      guard let value, let offset, value >= -offset, value < .max else { return .unknown }
      return .known(LogIndex(UInt64(value + offset)))
    }
    let body = line.body
    var draft = MessageDraft()
    draft.type = type
    draft.source = .known(symbols.server(line.source))
    draft.destination = .known(symbols.server(line.destination))
    draft.term = term(body["term"])
    draft.lastLogIndex = index(line.lastLogIndex, offsets.vote)
    draft.lastLogTerm = term(body["lastlogterm", "lastterm"])
    draft.voteGranted = Observed(body["votegranted", "granted", "vote", "success"]?.boolean)
    draft.prevLogIndex = index(line.prevLogIndex, offsets.append)
    draft.prevLogTerm = term(body["prevlogterm", "prevterm", "previouslogterm"])
    draft.leaderCommit = index(line.leaderCommit, offsets.commit)
    draft.success = Observed(body["success", "ok", "accepted"]?.boolean)
    if draft.success == .known(true) { draft.matchIndex = index(body["matchindex"]?.integer, offsets.append) }
    draft.lastIncludedIndex = index(body["lastincludedindex"]?.integer, offsets.append)
    draft.lastIncludedTerm = term(body["lastincludedterm"])
    switch (body["entries", "logentries", "log", "logs"], draft.prevLogIndex.value) {
    case (.null?, _): draft.entries = EntryBatch([])
    case (.list(let list)?, nil): draft.entries = EntryBatch(count: list.count)
    case (.list(let list)?, let previous?):
      draft.entries = EntryBatch(
        list.enumerated().map { offset, entry in
          let command = entry["op", "command", "cmd", "operation", "value", "data"].map {
            Array($0.canonical.utf8)
          }
          return LogEntry(
            index: previous.adding(UInt64(offset + 1)), term: term(entry["term"]),
            payload: Observed(command.map { symbols.payloadTexts.digest(command: $0.span) }))
        })
    default: break
    }
    return draft
  }
}
