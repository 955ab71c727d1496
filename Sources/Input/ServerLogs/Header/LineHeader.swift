import TraceEvents
import TraceIO

/// The header of a line of any logger: its level and, on demand, its time and the start of its message.
///
/// Most lines pass here, so the search for the level looks only at the start of a line and allocates nothing.
struct LineHeader: Equatable {
  /// A level appears within this many bytes, after a collector's prefix and a timestamp.
  private static var reach: Int { 160 }
  /// No level or name of an exception is longer.
  private static var longestWord: Int { 96 }

  let level: LogLevel
  /// The offset after the level; for a failure without a level, such as an exception, the start of its word.
  let end: Int

  /// Nil if the line states no level.
  init?(_ line: Span<UInt8>) {
    var position = 0
    let limit = min(line.count, Self.reach)
    while position < limit {
      guard line[position].isLetter else {
        position += Self.lacksLetters(line, from: position) ? 8 : 1
        continue
      }
      let start = position
      let wordLimit = min(line.count, limit + Self.longestWord)
      while position < wordLimit, line[position].isLetter { position += 1 }
      let word = start..<position
      if let level = Self.level(ofWord: word, in: line) {
        self.level = level
        end = position
        return
      }
      if let level = Self.level(ofFailureAt: word, in: line) {
        self.level = level
        end = start
        return
      }
    }
    // Some loggers sort the keys of a JSON object, so that a long error precedes the level.
    guard line.count > limit, line[line.count - 1] == UInt8(ascii: "}"),
      let key = Platform.firstOffset(of: "evel\":\"", in: line),
      let level = LogLevel(named: line.extracting(key + 7..<line.skipping(from: key + 7, while: \.isLetter)))
    else { return nil }
    self.level = level
    end = key + 7
  }

  private static func byte(_ line: Span<UInt8>, _ offset: Int) -> Unicode.Scalar {
    offset >= 0 && offset < line.count ? Unicode.Scalar(line[offset]) : " "
  }

  /// A quick test that the next eight bytes are digits, punctuation or blanks, as most of a timestamp is.
  @inline(__always)
  private static func lacksLetters(_ line: Span<UInt8>, from start: Int) -> Bool {
    // Every letter has bit 6 set.
    start + 8 <= line.count
      && line.bytes.unsafeLoadUnaligned(fromByteOffset: start, as: UInt64.self) & 0x4040_4040_4040_4040 == 0
  }

  /// The level that a word names, if it appears where loggers put one.
  private static func level(ofWord word: Range<Int>, in line: Span<UInt8>) -> LogLevel? {
    let before = byte(line, word.lowerBound - 1)
    let after = byte(line, word.upperBound)
    // A flag of a command, such as `-F` or `--DEBUG`, is no level.
    if before == "-", byte(line, line.skippingBack(from: word.lowerBound) { $0.is("-") } - 1) == " ",
      after == " "
    {
      return nil
    }
    guard word.count > 1 else { return level(ofLetterAt: word.lowerBound, in: line) }
    guard let level = LogLevel(named: line.extracting(word)), before != "_", after != "_", after != "." else {
      return nil
    }
    // A level in capitals counts anywhere except as a key; in lower case it needs a logger's delimiters.
    if line[word.upperBound - 1] < UInt8(ascii: "a") { return after == "=" ? nil : level }
    switch (before, after) {
    case ("[", "]"), ("[", " "), ("<", ">"), ("|", "|"), ("\t", "\t"), ("(", ")"): return level
    case ("=", _), ("\"", "\""), ("\"", "\\"): return followsLevelKey(word.lowerBound, in: line) ? level : nil
    case (" ", " "):
      // A console logger writes the level directly after the time.
      var last = word.lowerBound - 1
      while last > 0, line[last] == UInt8(ascii: " ") { last -= 1 }
      return last > 7 && last < 40 && (line[last].isDigit || byte(line, last) == "Z") && line[0].isDigit
        ? level : nil
    default: return nil
    }
  }

  /// The levels of glog (`E0506 08:14:02`), capnslog (`W | rafthttp`) and MongoDB (`"s":"W"`), and one letter in brackets.
  private static func level(ofLetterAt offset: Int, in line: Span<UInt8>) -> LogLevel? {
    guard let level = LogLevel(letter: line[offset]), offset == 0 || !line[offset - 1].isWordByte else {
      return nil
    }
    if line.matches("\"s\":\"", at: offset - 5) { return level }
    if line.matches(" | ", at: offset + 1) {
      // It follows a time or a prefix, and not the word or the bar that precedes a cell of a table.
      let earlier = line.byte(offset - 2)
      return byte(line, offset - 1) == " " && (offset < 2 || earlier.isDigit || earlier.isOne(of: "Z:]"))
        ? level : nil
    }
    if byte(line, offset - 1) == "[", byte(line, offset + 1) == "]" { return level == .fatal ? nil : level }
    if byte(line, offset + 1) == " ", offset > 23, line[offset - 2].isDigit || line[offset - 2].is("Z") {
      // Before 4.4, MongoDB writes the time, the letter, a component and the thread: `W REPL_HB  [replexec-3]`.
      let component = line.skipping(from: line.skipping(from: offset + 1) { $0.is(" ") }) {
        $0.isCapital || $0.isOne(of: "_-")
      }
      return line.byte(line.skipping(from: component) { $0.is(" ") }).is("[") && component > offset + 2
        ? level : nil
    }
    let end = line.endOfDigits(from: offset + 1)
    // In glog, the letter is followed by a date of 4, 6 or 8 digits, a space and the hour.
    return [5, 7, 9].contains(end - offset) && byte(line, end) == " " && byte(line, end + 3) == ":"
      ? level : nil
  }

  /// Whether a value follows a key such as `level`, `lvl` or `severity`, whose first letter may be a capital.
  private static func followsLevelKey(_ start: Int, in line: Span<UInt8>) -> Bool {
    var end = start
    while end > 0, start - end < 6, !line[end - 1].isLetter { end -= 1 }
    return line.matches("evel", at: end - 4) || line.matches("lvl", at: end - 3)
      || line.matches("everity", at: end - 7) || line.matches("levelname", at: end - 9)
      || line.matches("\"L", at: end - 2)
  }

  /// The level of what a runtime or a program's main function prints without a logger.
  private static func level(ofFailureAt word: Range<Int>, in line: Span<UInt8>) -> LogLevel? {
    let start = word.lowerBound
    let end = word.upperBound
    guard word.count >= 4 else { return nil }
    if byte(line, end) == ":" || end == line.count, word.count > 9,
      line.matches("Exception", at: end - 9)
        || line.matches("Error", at: end - 5) && byte(line, start - 1) == "."
    {
      return .error
    }
    let beginsMessage = start == 0 || ":>|".unicodeScalars.contains(byte(line, start - 2))
    guard beginsMessage, byte(line, start - 1) == " " else { return nil }
    switch byte(line, start) {
    case "p": return line.matches("panic: ", at: start) ? .fatal : nil
    case "f": return line.matches("fatal error: ", at: start) ? .fatal : nil
    case "B": return line.matches("BOOT FAILED", at: start) ? .fatal : nil
    case "F": return start == 0 && line.matches("Failed to ") ? .error : nil
    case "E": return word.count == 5 && line.matches("Error", at: start) ? .error : nil
    default: return nil
    }
  }
}
