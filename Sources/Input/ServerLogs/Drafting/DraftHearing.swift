/// Rereads the logs with a drafted mapping and passes the events to a checker.
///
/// Finds the rules behind each objection, and whether the lines state the violation explicitly, such as two "became leader" lines
/// for one term that differ only in the server. Any other objection more likely indicates a wrong rule than a real fault.
struct DraftHearing {
  /// The maximum number of lines read from each log in one pass.
  private static let lineCountMaximum = 50_000

  private struct Line {
    /// The line number of the matching rule in the mapping.
    let rule: Int
    let server: ServerID
    /// The message of a new leader, a vote or an applied entry; empty for other events.
    let message: [MessagePiece]
  }

  private(set) var objections: [DraftObjection] = []
  private let symbols = TraceSymbols()
  private var lines: [SourcePosition: Line] = [:]
  private var starts: [ServerID: [SourcePosition]] = [:]

  init(
    _ mapping: LogMapping, fileCount: Int, judge: (TraceSymbols) -> any DraftJudge,
    open: (Int) throws(ReadingError) -> LineReader
  ) throws(ReadingError) {
    let names = ServerAliases(symbols: symbols)
    var judge = judge(symbols)
    // Open all files before reading any, so that files with the same name are distinguished by their folders.
    var readers: [TextLogReader] = []
    for file in 0..<fileCount {
      readers.append(
        TextLogReader(try open(file), mapping: mapping, symbols: symbols, names: names, recordsEvents: true))
      // A decreasing value more often indicates a wrongly guessed placeholder than a restart.
      readers[readers.count - 1].interpreter.builder.owners.processes.assumesRestarts = false
    }
    for file in readers.indices {
      hear(&readers[file]) { judge.consider($0, dialect: mapping.dialect, file: file) }
    }
    objections = judge.finish()
  }

  private mutating func hear(_ reader: inout TextLogReader, _ consider: (TraceEvent) -> Void) {
    var events: [TraceEvent] = []
    for _ in 0..<Self.lineCountMaximum {
      do throws(ReadingError) {
        guard try reader.readLine(into: &events) else { break }
      } catch {
        guard error.linesBehindAreReadable else { break }
        events.removeAll(keepingCapacity: true)
        continue
      }
      for event in events {
        note(event, reader)
        consider(event)
      }
      events.removeAll(keepingCapacity: true)
    }
    // Flush the events that the reader still holds.
    reader.release(into: &events)
    for event in events { consider(event) }
  }

  private mutating func note(_ event: TraceEvent, _ reader: TextLogReader) {
    guard case .rule(let rule?) = reader.interpreter.reading,
      event.position.line == reader.interpreter.count.latestLine
    else { return }
    var message: [MessagePiece] = []
    switch event.kind {
    case .roleChanged(.leader), .voteDecided, .applied:
      message = MessageSplitter.pieces(of: Array((reader.interpreter.record?.text ?? "").utf8))
    case .start: starts[event.server, default: []].append(event.position)
    default: break
    }
    lines[event.position] = Line(rule: rule, server: event.server, message: message)
  }

  /// Describes an objection and cites up to four of its lines.
  func text(of objection: DraftObjection) -> String {
    let places = objection.lines.prefix(4).map { DraftText.shortName(of: symbols.describe($0)) }
    return "\(objection.rule): \(objection.sentence) (\(places.joined(separator: ", ")))"
  }

  /// The mapping line numbers of the rules that matched an objection's lines.
  func rules(of objection: DraftObjection) -> Set<Int> {
    Set(objection.lines.compactMap { lines[$0]?.rule })
  }

  /// Whether the objection follows from lines that match one rule and differ only in its captures.
  ///
  /// Any other differing value may identify another Raft group. If `namesMayReturn` is set and all servers restarted between the
  /// lines, the names may belong to another cluster.
  func isPlain(_ objection: DraftObjection, _ rule: DraftRule, namesMayReturn: Bool) -> Bool {
    let cited = objection.lines.compactMap { lines[$0] }
    guard objection.isOfTwoLines, let first = cited.first, cited.count == objection.lines.count,
      cited.allSatisfy({ $0.rule == first.rule && $0.message.count == first.message.count })
    else { return false }
    let isAlike = first.message.indices.allSatisfy { place in
      rule.placeholders[place] != nil || cited.allSatisfy { $0.message[place] == first.message[place] }
    }
    return isAlike && !(namesMayReturn && areAllStarted(amid: objection.lines))
  }

  /// Whether the lines are in one file, and every server with a start line started between them.
  private func areAllStarted(amid lines: [SourcePosition]) -> Bool {
    let numbers = lines.map(\.line)
    guard let first = numbers.min(), let last = numbers.max(), Set(lines.map(\.file)).count == 1 else {
      return false
    }
    return !starts.isEmpty
      && starts.values.allSatisfy { starts in
        starts.contains { $0.file == lines[0].file && first...last ~= $0.line }
      }
  }
}
