/// A line of an unknown log, split into its timestamp and the pieces of its message.
///
/// The fields of a record follow its message as `key=value`, so that one kind of rule reads all lines.
struct GuessedLine {
  /// The number of bytes of a message that are examined.
  static let lengthMaximum = 400

  var pieces: [MessagePiece] = []
  /// The first pieces, up to the fields.
  var wording: [MessagePiece] = []
  var fields = RecordFields()
  /// The whole line, with single spaces.
  var text: [UInt8] = []
  /// Whether the line has a time, or a counter in its place.
  var hasTimestamp = false
  var time: Timestamp?
  fileprivate(set) var knownShape: MessageShape?

  var shape: MessageShape { knownShape ?? MessageShape(pieces) }

  /// Whether any word is about Raft.
  var mayShowStep: Bool { RaftWords.mayShowStep(Array(pieces.text.utf8).span) }

  /// The values, in the order of a rule's placeholders.
  var values: [String] {
    var values: [String] = []
    values.reserveCapacity(pieces.count)
    for piece in pieces where piece.text == nil { values.append(piece.value ?? "") }
    return values
  }
}

/// Splits the lines of one log.
final class LineSplitter {
  /// The longest line whose fields are read.
  private static let recordLengthMaximum = 16 << 10
  /// The number of bytes at the start of a line that are searched for a time.
  private static let timeReach = 48

  private static let scheme = Array("http://".utf8)

  private let names: Set<String>
  private var diagram = MermaidCalls()
  private var records: RecordSplitter
  private var layouts = RecentShapes<MessageLayout?>()

  init(names: Set<String>) {
    self.names = names
    records = RecordSplitter(names: names)
  }

  /// The statements of a line; a diagram or a list of servers may have several.
  func split(_ line: Span<UInt8>) -> [GuessedLine] {
    let text = Self.plain(line.extracting(first: Self.recordLengthMaximum))
    var statements = statements(in: text)
    if statements.count == 1 { statements[0].text = text }
    return statements
  }

  private func statements(in line: [UInt8]) -> [GuessedLine] {
    var text = line
    if let calls = diagram.records(in: text) { return calls.flatMap { records.split($0, hasOwnKeys: false) } }
    if let record = Self.record(text) { return records.split(record) }
    let stamp = Self.timestamp(of: text)
    if let stamp { text = Self.plain(Self.removing(stamp.range, from: text).span) }
    let record = Self.record(text) ?? Self.recordAfterPrefix(text)
    var lines = record.map { records.split($0) } ?? [statement(of: text)]
    for i in lines.indices {
      if stamp != nil { lines[i].hasTimestamp = true }
      if lines[i].time == nil { lines[i].time = stamp?.time }
    }
    return lines
  }

  private func statement(of message: [UInt8]) -> GuessedLine {
    var found: [MessagePiece]?
    let layout = layouts.value(for: message.span) {
      let pieces = Self.pieces(of: message, names: names)
      found = pieces
      return MessageLayout(pieces, of: message)
    }
    var line = GuessedLine()
    line.pieces = found ?? layout?.pieces(of: message) ?? Self.pieces(of: message, names: names)
    line.wording = line.pieces
    line.knownShape = layout?.shape ?? MessageShape(line.pieces)
    return line
  }

  static func pieces(of message: [UInt8], names: Set<String>) -> [MessagePiece] {
    guard message.count > GuessedLine.lengthMaximum else {
      return MessageSplitter.pieces(of: message, names: names)
    }
    // A value at the limit may be incomplete.
    let start = message.prefix(GuessedLine.lengthMaximum)
    let pieces = MessageSplitter.pieces(
      of: Array(start[..<(start.lastIndex { $0.is(" ") } ?? 0)]), names: names)
    return pieces.last?.isCommand == true ? pieces.dropLast() + [.list] : pieces
  }

  /// The text without colour codes and `http://`, and with one space for each run of white space inside it.
  static func plain(_ line: Span<UInt8>) -> [UInt8] {
    let unindented = line.extracting(line.skipping(from: 0) { $0.is(" ") }...)
    let bytes = unindented.copied
    if isPlain(unindented) { return bytes }
    var text: [UInt8] = []
    text.reserveCapacity(bytes.count)
    var i = 0
    while i < bytes.count {
      let byte = bytes[i]
      i = byte == .escape ? bytes.endOfColour(from: i) : i + 1
      if byte > 0x20 {
        text.append(byte)
        if byte.is("/"), text.suffix(scheme.count).elementsEqual(scheme) { text.removeLast(scheme.count) }
      } else if byte != .escape, text.last?.is(" ") == false {
        text.append(0x20)
      }
    }
    if text.last == 0x20 { text.removeLast() }
    return text
  }

  private static func isPlain(_ line: Span<UInt8>) -> Bool {
    var previous: UInt8 = 0
    for i in line.indices {
      let isRepeated = line[i] == previous && (previous.is(" ") || previous.is("/"))
      if line[i] < 0x20 || isRepeated { return false }
      previous = line[i]
    }
    return !previous.is(" ")
  }

  private static func record(_ text: [UInt8]) -> KeyedLine? {
    guard text.first == UInt8(ascii: "{") else { return KeyedLine(logfmt: text) }
    return KeyedLine(json: text.span.extracting(droppingLast: text.last?.isOne(of: ",;") == true ? 1 : 0))
  }

  /// The record in `[n1] event=vote term=2`, with the text before it as a further message.
  private static func recordAfterPrefix(_ text: [UInt8]) -> KeyedLine? {
    guard let mark = text.firstIndex(where: { $0.isOne(of: "={") }),
      let space = text[..<mark].lastIndex(of: UInt8(ascii: " ")),
      let record = record(Array(text[(space + 1)...])), record.messageKey != nil
    else { return nil }
    return KeyedLine(pairs: record.pairs + [("body", Array(text[..<space]))])
  }

  private static func removing(_ range: Range<Int>, from text: [UInt8]) -> [UInt8] {
    let margin =
      text.span.byte(range.lowerBound - 1).is("[") && text.span.byte(range.upperBound).is("]") ? 1 : 0
    var rest = text
    rest.removeSubrange(range.lowerBound - margin..<range.upperBound + margin)
    return rest
  }

  /// The range of a line's timestamp, and its time unless it is only a counter.
  private static func timestamp(of line: [UInt8]) -> (range: Range<Int>, time: Timestamp?)? {
    for start in line.indices.prefix(timeReach)
    where line[start].isWordByte && !line.span.byte(start - 1).isWordByte
      && (start < 2 || line[start].isDigit)
    {
      guard let time = Timestamp.read(line.span, at: start), time.hasSeconds else { continue }
      if case .unix = time.spelling {
        // A long number further into the line is more likely a command or an ID.
        guard start < timeReach / 3, line[start].is("1"), !line.span.byte(time.end).isWordByte else {
          continue
        }
      }
      return (start..<time.end, time)
    }
    let end = line.span.endOfDigits(from: 0)
    return 5...12 ~= end && line.span.byte(end).is(" ") ? (0..<end, nil) : nil
  }
}
