/// The logs once more, as the drafted mapping reads them, before a judge.
///
/// Tells which rules an objection rests on, and whether the lines say in plain words what is held against them: two servers that
/// become leader of one term by lines that are alike but for the server. All else is more likely a wrong rule than a fault.
struct DraftHearing {
  /// So many lines of each log are read, each time anew.
  private static let lineCountMaximum = 50_000

  private struct Line {
    /// The line of the mapping with the rule.
    let rule: Int
    let server: ServerID
    /// What the line says, for leaders, votes and applied entries only.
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
    // All are opened before any is read: files of one name are told apart by their folders.
    var readers: [TextLogReader] = []
    for file in 0..<fileCount {
      readers.append(
        TextLogReader(try open(file), mapping: mapping, symbols: symbols, names: names, recordsEvents: true))
      // What falls is more often a hole that was guessed wrong than a restart.
      readers[readers.count - 1].owners.processes.assumesRestarts = false
    }
    for file in readers.indices {
      hear(&readers[file]) { judge.consider($0, dialect: mapping.dialect, file: file) }
    }
    objections = judge.finish()
  }

  private mutating func hear(_ reader: inout TextLogReader, _ consider: (TraceEvent) -> Void) {
    var events: [TraceEvent] = []
    for _ in 0..<Self.lineCountMaximum {
      events.removeAll(keepingCapacity: true)
      do throws(ReadingError) {
        guard try reader.readLine(into: &events) else { break }
      } catch {
        guard error.linesBehindAreReadable else { break }
        continue
      }
      for event in events {
        note(event, reader)
        consider(event)
      }
    }
    // What the reader kept back, and what came with its end.
    reader.release(into: &events)
    for event in events { consider(event) }
  }

  private mutating func note(_ event: TraceEvent, _ reader: TextLogReader) {
    guard case .rule(let rule?) = reader.lastReading, event.position.line == reader.latestLine else { return }
    var message: [MessagePiece] = []
    switch event.kind {
    case .roleChanged(.leader), .voteDecided, .applied:
      message = MessageSplitter.pieces(of: Array(reader.textOfLatestLine.utf8))
    case .start: starts[event.server, default: []].append(event.position)
    default: break
    }
    lines[event.position] = Line(rule: rule, server: event.server, message: message)
  }

  /// An objection in words, with the lines on which it rests.
  func text(of objection: DraftObjection) -> String {
    let places = objection.lines.prefix(4).map { position in
      let place = symbols.describe(position)
      return ReadingError.escape(place.split(separator: "/").last.map(String.init) ?? place)
    }
    return "\(objection.rule): \(objection.sentence) (\(places.joined(separator: ", ")))"
  }

  /// The lines of the mapping with the rules on which an objection rests.
  func rules(of objection: DraftObjection) -> Set<Int> {
    Set(objection.lines.compactMap { lines[$0]?.rule })
  }

  /// Whether lines that are alike but for what their rule takes from them say all that is held against them.
  ///
  /// Any other value that differs may be that of another Raft group. Where `namesMayReturn`, and all servers began anew between the
  /// lines, the names may be those of another cluster.
  func isPlain(_ objection: DraftObjection, _ rule: DraftRule, namesMayReturn: Bool) -> Bool {
    let told = objection.lines.compactMap { lines[$0] }
    guard objection.isOfTwoLines, let first = told.first, told.count == objection.lines.count,
      told.allSatisfy({ $0.rule == first.rule && $0.message.count == first.message.count })
    else { return false }
    let isAlike = first.message.indices.allSatisfy { place in
      rule.holes[place] != nil || told.allSatisfy { $0.message[place] == first.message[place] }
    }
    return isAlike && !(namesMayReturn && areAllStarted(amid: objection.lines))
  }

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
