import TraceEvents

/// Streams the journal's output modes that write one field per line: `export` and `verbose`.
final class JournalEntries: EntryReader {
  enum Mode {
    /// `KEY=value` lines, with a blank line after each entry; a binary value follows its key and a 64-bit length.
    case export
    /// A line with the time and the cursor, then indented `KEY=value` lines.
    case verbose

    init?(sample: [ArraySlice<UInt8>]) {
      guard let first = sample.first(where: { !$0.span.matches("-- ") }) else { return nil }
      if first.span.matches("__CURSOR=") || first.span.matches("__REALTIME_TIMESTAMP=") {
        self = .export
      } else if JournalEntries.time(ofHeading: first.span) != nil {
        self = .verbose
      } else {
        return nil
      }
    }
  }

  /// The entry that is being read.
  private struct Draft {
    var fields = EntryFields()
    var message: CollectedEntry?
    var time: Int64?
    /// Whether further indented lines continue the message.
    var isInMessage = false
  }

  private static let indentation = 4

  private var window: ByteWindow
  private let mode: Mode
  private var draft = Draft()

  init(_ input: LineReader, mode: Mode) {
    window = ByteWindow(input)
    self.mode = mode
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    while try window.reach(1) {
      let number = window.line
      let (line, isTerminated) = try takeLine()
      let time = mode == .verbose ? Self.time(ofHeading: line.span) : nil
      if time != nil || mode == .export && line.isEmpty {
        let entry = finishEntry()
        draft.time = time
        if let entry { return entry }
      } else {
        try takeField(line, number: number, isTerminated: isTerminated)
      }
    }
    return finishEntry()
  }

  private static func time(ofHeading line: Span<UInt8>) -> Int64? {
    timestamp(of: line).flatMap { line.matches(" [s=", at: $0.end) ? $0.nanoseconds : nil }
  }

  /// The time at the start of a line, if it has a spelling of syslog or of one of journalctl's output modes.
  static func timestamp(of line: Span<UInt8>) -> Timestamp? {
    guard var time = Timestamp.readFixedWidth(line) ?? Timestamp.read(line) else { return nil }
    switch time.spelling {
    case .iso, .syslog, .monthFirst, .unix: return time
    case .weekdayFirst:
      // `Mon 2026-01-05 10:00:01 ACST`: the journal always names the zone, which the parser may not know.
      guard let clock = Timestamp.readFixedWidth(line, at: 4), clock.spelling == .iso,
        line.byte(clock.end).is(" ")
      else { return nil }
      time.end = line.skipping(from: clock.end + 1) { !$0.is(" ") }
      return time
    case .glog, .numeric, .timeOfDay: return nil
    }
  }

  private func takeLine() throws(ReadingError) -> (line: [UInt8], isTerminated: Bool) {
    let newline = try window.measure { $0.offset(of: "\n", from: $1) }
    let length = newline ?? window.count
    var line = window.withBytes { $0.extracting(first: length).copied }
    if line.last == 0x0d { line.removeLast() }
    window.advance(by: min(length + 1, window.count))
    return (line, newline != nil)
  }

  private func takeField(_ line: [UInt8], number: Int, isTerminated: Bool) throws(ReadingError) {
    let bytes = line.span
    let start = bytes.skipping(from: 0) { $0.is(" ") }
    if mode == .verbose, start > Self.indentation {
      // A further line of the message is indented by the width of `MESSAGE=` too.
      if draft.isInMessage { draft.message?.text += [0x0a] + line[min(start, Self.indentation + 8)...] }
      guard draft.message?.text.count ?? 0 <= window.recordLengthMaximum else {
        throw window.failure(
          "a message of more than \(window.recordLengthMaximum) bytes", expected: "its end")
      }
      return
    }
    let equals = bytes.offset(of: "=", from: start)
    let field = ExportField.named(bytes, start..<(equals ?? bytes.count))
    var value = CollectedEntry(number: number, isTerminated: isTerminated, spansLines: true)
    if let equals {
      value.text = Array(line[(equals + 1)...])
    } else if mode == .export, try window.reach(8) {
      value = try takeBinaryValue()
    }
    draft.isInMessage = field?.role == .collectedText
    if draft.isInMessage {
      draft.message = value
    } else if let field {
      draft.fields.take(field, value.text)
    }
  }

  private func takeBinaryValue() throws(ReadingError) -> CollectedEntry {
    let stated = window.withBytes { bytes in (0..<8).reduce(UInt64(0)) { $0 | UInt64(bytes[$1]) << (8 * $1) }
    }
    window.advance(by: 8)
    let number = window.line
    let length = Int(clamping: stated)
    // The length is wrong if colour codes or carriage returns were removed from the value.
    guard length <= window.recordLengthMaximum, try window.reach(length + 1),
      window.withBytes({ $0[length].is("\n") && !Self.hasField(in: $0.extracting(first: length + 1)) })
    else {
      let (line, isTerminated) = try takeLine()
      return CollectedEntry(text: line, number: number, isTerminated: isTerminated)
    }
    defer { window.advance(by: length + 1) }
    return CollectedEntry(
      text: window.withBytes { $0.extracting(first: length).copied }, number: number, spansLines: true)
  }

  /// Whether a supposed value extends into the journal's own fields.
  private static func hasField(in value: Span<UInt8>) -> Bool {
    value.indices.contains {
      value.matches("\n_", at: $0) || value.matches("\n\n", at: $0) && $0 == value.count - 2
    }
  }

  private func finishEntry() -> CollectedEntry? {
    defer { draft = Draft() }
    guard let message = draft.message else { return nil }
    var entry = draft.fields.entry(message.text, number: message.number)
    entry.origin.time = entry.origin.time ?? draft.time
    entry.isTerminated = message.isTerminated
    entry.spansLines = message.spansLines
    return entry
  }
}
