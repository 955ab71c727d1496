/// Writes the template of a line format, such as `{time} [{_:word}] {message}`, from one line.
///
/// Only a time, a level and a process ID of a known form join the header; the rest belongs to the message.
struct HeaderTemplate {
  /// The initials of the levels, which some loggers write alone.
  private static let capitals = Set("TDIWEFNC".utf8)
  /// The number of bytes searched for a time from the start of a line, and for a level after the time.
  private static let reach = 48

  private let line: [UInt8]
  private var template = ""
  private var position = 0

  static func template(of line: [UInt8]) -> String {
    var header = HeaderTemplate(line)
    header.scan()
    return header.template + "{message}"
  }

  /// The range of a line's timestamp, and its time unless it is only a counter.
  static func timestamp(of line: [UInt8]) -> (range: Range<Int>, time: Timestamp?)? {
    if let time = Timestamp.read(line.span), time.hasSeconds { return (0..<time.end, time) }
    guard let (range, placeholder) = HeaderTemplate(line).time() else { return nil }
    // A long number further into the line is more likely a command or an ID.
    guard range.lowerBound < reach / 3 || !placeholder.hasPrefix("{time:") else { return nil }
    return (range, placeholder == "{_:int}" ? nil : Timestamp.read(line.span, at: range.lowerBound))
  }

  private init(_ line: [UInt8]) { self.line = line }

  private mutating func scan() {
    if let time = time() {
      cover(upTo: time.range.lowerBound)
      template += time.placeholder
      position = time.range.upperBound
    }
    if let end = endOfGlogHeader() {
      template += " {_}] "
      position = end
      return
    }
    let isKnown = position > 0
    if let level = level(), isKnown || line[..<level.lowerBound].allSatisfy({ !$0.isWordByte }) {
      cover(upTo: level.lowerBound)
      template += "{_:word}"
      position = level.upperBound
    } else if !isKnown {
      return
    }
    coverMarks()
    coverProcess()
    // A header that ends in a placeholder has no delimiter before the message.
    if template.hasSuffix("}") { template = "" }
  }

  private func time() -> (range: Range<Int>, placeholder: String)? {
    var start = 0
    var isWithinWord = false
    var isFirst = true
    while start < min(Self.reach, line.count) {
      defer { start += 1 }
      if line[start] == .escape {
        start = line.endOfColour(from: start) - 1
        isWithinWord = false
        continue
      }
      defer { isFirst = false }
      defer { isWithinWord = line[start].isWordByte }
      guard line[start].isDigit, !isWithinWord else { continue }
      if let time = placeholder(forTimeAt: start) { return time }
      if isFirst, let end = endOfCounter(from: start) { return (start..<end, "{_:int}") }
    }
    return nil
  }

  /// The end of what glog prints between the time and the message: ` 4711 node.cpp:520] `.
  private func endOfGlogHeader() -> Int? {
    guard position > 0, line.count > 5, Self.capitals.contains(line[0]), line[1..<5].allSatisfy(\.isDigit)
    else { return nil }
    let rest = position..<min(position + 2 * Self.reach, line.count - 1)
    guard line[position] == UInt8(ascii: " "),
      let end = rest.first(where: { line[$0] == UInt8(ascii: "]") && line[$0 + 1] == UInt8(ascii: " ") })
    else { return nil }
    return end + 2
  }

  /// The placeholder for the timestamp that begins at an offset, and the range that it matches.
  private func placeholder(forTimeAt start: Int) -> (range: Range<Int>, placeholder: String)? {
    guard let time = Template.date(in: line.span, at: start) ?? Timestamp.read(line.span, at: start),
      time.hasSeconds
    else { return nil }
    switch time.spelling {
    case .timeOfDay: return (start..<min(time.end, line.span.endOfWord(from: start)), "{_:word}")
    case .unix(let unit):
      // Unix times from 2001 to 2033 begin with 1.
      guard line[start] == UInt8(ascii: "1"), time.end == line.count || !line[time.end].isWordByte else {
        return nil
      }
      let hasFraction = line.span.endOfDigits(from: start) < time.end
      return (start..<time.end, unit == .seconds && hasFraction ? "{time}" : "{time:\(unit.rawValue)}")
    case .iso, .glog, .syslog, .monthFirst, .weekdayFirst, .numeric:
      return Template.date(in: line.span, at: start).map { (start..<$0.end, "{time}") }
    }
  }

  /// The end of a leading counter of fractions of a second: `007441 `.
  private func endOfCounter(from start: Int) -> Int? {
    let end = line[start...].firstIndex { !$0.isDigit } ?? line.count
    return 5...12 ~= end - start && end < line.count && line[end] == UInt8(ascii: " ") ? end : nil
  }

  /// The first word after the time that names a level.
  private func level() -> Range<Int>? {
    var start = position
    while start < min(position + Self.reach, line.count) {
      guard line[start].isWordByte else {
        start = line[start] == .escape ? line.endOfColour(from: start) : start + 1
        continue
      }
      let end = line.span.skipping(from: start, while: \.isWordByte)
      let word = line[start..<end]
      let isCapital = word.count == 1 && Self.capitals.contains(line[start]) && isMarked(start, end)
      if isCapital || LogLevel(named: word.span) != nil {
        return start..<end
      }
      start = end
    }
    return nil
  }

  /// Whether a single letter is delimited like a level: `|I|`, `[W]`.
  private func isMarked(_ start: Int, _ end: Int) -> Bool {
    guard start > 0, end < line.count else { return false }
    if end + 1 < line.count, line[start - 1] == UInt8(ascii: " "), line[end] == UInt8(ascii: " ") {
      return line[end + 1] == UInt8(ascii: "|")
    }
    // The letter in `p2(F,4)` or `p2(4,F)` is a role.
    if line[start - 1] == UInt8(ascii: ",") || line[end] == UInt8(ascii: ",") { return false }
    return !line[start - 1].isWordByte && line[start - 1] != UInt8(ascii: " ")
      && line[end] != UInt8(ascii: " ")
  }

  /// Appends the text up to `end` to the template: punctuation literally, words as placeholders.
  private mutating func cover(upTo end: Int) {
    while position < end {
      let byte = line[position]
      if byte == .escape {
        template += "\u{1b}[{_:text}m"
        position = line.endOfColour(from: position)
      } else if byte.isWordByte {
        coverWord(upTo: end)
      } else {
        template += byte == UInt8(ascii: "{") ? "{{" : String(decoding: [byte], as: UTF8.self)
        position += 1
      }
    }
  }

  private mutating func coverWord(upTo limit: Int) {
    let end = min(line.endOfJoinedWords(from: position), limit)
    let word = line[position..<end]
    let isKey = end < line.count && line[end] == UInt8(ascii: "=")
    if isKey {
      template += String(decoding: word, as: UTF8.self)
    } else if word.allSatisfy(\.isDigit), position > 0, line[position - 1] == UInt8(ascii: "["),
      word.count > 2
    {
      template += "{life}"
    } else {
      template += "{_:word}"
    }
    position = end
  }

  /// Consumes the punctuation after a level or a time, and one following space.
  private mutating func coverMarks() {
    while position < line.count, "]|):>,\"".utf8.contains(line[position]) || line[position] == .escape {
      cover(upTo: position + 1)
    }
    if position < line.count, line[position] == UInt8(ascii: " ") { cover(upTo: position + 1) }
  }

  /// Consumes a process name and ID after the level: `kv [4711]: `.
  private mutating func coverProcess() {
    var start = line.span.skipping(from: position) { $0.isWordByte && !$0.isDigit }
    if start > position, line.span.byte(start).is(" ") { start += 1 }
    guard line.span.byte(start).is("[") else { return }
    let end = line.span.endOfDigits(from: start + 1)
    guard end - start > 3, end + 1 < line.count, line[end] == UInt8(ascii: "]") else { return }
    cover(upTo: end + 1)
    coverMarks()
  }
}
