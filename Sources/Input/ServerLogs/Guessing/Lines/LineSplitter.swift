import TraceEvents
import TraceIO

/// Splits the lines of one log.
package final class LineSplitter {
  /// The longest line whose fields are read, and the part of it in which a pattern is looked for.
  private static let recordLengthMaximum = 1 << 20
  private static let searchedLengthMaximum = 16 << 10
  /// The number of bytes at the start of a line that are searched for a time.
  private static let timeReach = 48

  private static let scheme = Array("http://".utf8)

  private let names: Set<String>
  private var diagram = MermaidCalls()
  private var records: RecordSplitter
  private var layouts = RecentShapes<MessageLayout?>()
  private var recordShapes = RecentShapes<Bool>()
  private let parser: RecordParser

  init(names: Set<String>, lexicon: Lexicon = Lexicon()) {
    self.names = names
    parser = RecordParser(lexicon)
    records = RecordSplitter(names: names, parser)
  }

  /// The statements of a line; a diagram or a list of servers may have several.
  func split(_ line: Span<UInt8>) -> [GuessedLine] {
    let text = Self.plain(line.extracting(first: Self.recordLengthMaximum))
    let statements = statements(in: text)
    if statements.count == 1 {
      statements[0].text =
        text.count > Self.searchedLengthMaximum ? Array(text.prefix(Self.searchedLengthMaximum)) : text
    }
    return statements
  }

  private func statements(in line: [UInt8]) -> [GuessedLine] {
    var text = line
    if let calls = diagram.records(in: text) { return calls.map { records.statement($0) } }
    let beginsWithField = text.first?.is("{") == true || text.first { $0.isOne(of: "= ") }?.is("=") == true
    if beginsWithField, let lines = statements(ofRecord: text) { return lines }
    let stamp = Self.timestamp(of: text)
    if let stamp { text = Self.removing(stamp.range, from: text) }
    let lines = statements(ofRecord: text) ?? [statement(of: text)]
    for line in lines {
      if stamp != nil { line.hasTimestamp = true }
      if line.time == nil { line.time = stamp?.time }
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
    let line = GuessedLine()
    line.pieces = found ?? layout?.pieces(of: message) ?? Self.pieces(of: message, names: names)
    line.wording = line.pieces
    line.message = message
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
  package static func plain(_ line: Span<UInt8>) -> [UInt8] {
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

  /// The statements of a line that is one object, or only fields; any words before them need a field with a message.
  private func statements(ofRecord text: [UInt8]) -> [GuessedLine]? {
    let mark = text.span.skipping(from: 0) { !$0.is("=") && !$0.is("{") }
    guard mark < text.count else { return nil }
    var found: [GuessedLine]?
    let mayBeRecord = recordShapes.value(for: text.span) {
      found = statements(ofRecord: text, mark: mark)
      return found != nil
    }
    return mayBeRecord ? found ?? statements(ofRecord: text, mark: mark) : nil
  }

  private func statements(ofRecord text: [UInt8], mark: Int) -> [GuessedLine]? {
    let end = text.span.skippingBack(from: text.count) { $0.isOne(of: ",;") }
    let whole = PrintedValue(text[..<end])
    if let type = whole.brackets?.type, !type.isEmpty || mark == 0, whole.members != nil {
      return records.split(parser.record(in: whole), after: Array(type))
    }
    let start =
      text[mark].is("{") ? mark : text.span.skippingBack(from: mark) { $0.isWordByte || $0.isOne(of: ".-/@") }
    guard start < end, case let rest = PrintedValue(text[start..<end]),
      let items = text[mark].is("{") ? rest.members : rest.assignments
    else { return nil }
    let keyed = KeyedLine(
      pairs: items.compactMap { item in item.name.map { ($0, Array(item.value.decoded)) } })
    let flags = items.filter { $0.key == nil }.map(\.value.bytes)
    let hasProse = start > 0 || !flags.isEmpty
    guard keyed.pairs.count > 1, items.first?.key != nil, flags.joined().allSatisfy(\.isWordByte),
      flags.count <= 2
    else { return nil }
    let record = parser.record(in: rest)
    let describesItself = text[mark].is("{") && record[.event] != nil && record[.server]?.key.depth == 1
    let hasMessage = keyed.messageKey.flatMap(keyed.value).map {
      $0.last?.is("}") == false || rest.bytes.span.matches("{\"")
    }
    guard !hasProse || hasMessage == true || describesItself else { return nil }
    let prose = ([PrintedValue(text[..<start]).bytes] + flags).filter { !$0.isEmpty }.joined(separator: [0x20]
    )
    return records.split(record, after: Array(prose))
  }

  private static func removing(_ range: Range<Int>, from text: [UInt8]) -> [UInt8] {
    let margin =
      text.span.byte(range.lowerBound - 1).is("[") && text.span.byte(range.upperBound).is("]") ? 1 : 0
    if range.lowerBound == margin { return plain(text.span.extracting((range.upperBound + margin)...)) }
    var rest = text
    rest.removeSubrange(range.lowerBound - margin..<range.upperBound + margin)
    return plain(rest.span)
  }

  /// The range of a line's timestamp, and its time unless it is only a counter.
  private static func timestamp(of line: [UInt8]) -> (range: Range<Int>, time: Timestamp?)? {
    let bytes = line.span
    let searched = Timestamp.mayShowSeconds(bytes) ? min(line.count, timeReach) : 0
    for start in 0..<searched
    where bytes[start].isWordByte && !bytes.byte(start - 1).isWordByte && (start < 2 || bytes[start].isDigit)
    {
      guard let time = Timestamp.read(bytes, at: start), time.hasSeconds else { continue }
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
