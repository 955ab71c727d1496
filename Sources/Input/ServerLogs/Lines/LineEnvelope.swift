/// Recognizes the prefix that a log collector or a person has added to individual lines.
///
/// A prefix that most lines of a file have is removed earlier, as a `LinePrefix`. These looser patterns are tried only for lines
/// that have none of a mapping's shapes. The prefix's time is used only if the program's line has none.
///
/// | collector | before the line |
/// |---|---|
/// | journalctl, syslog | `Nov 23 07:00:42 host etcd[4711]: `, `Nov 23 07:00:42 host etcd: ` |
/// | CRI (Kubernetes log files) | `2026-11-23T07:00:42.123456789Z stderr F ` |
/// | kubectl logs --prefix | `[pod/etcd-0/etcd] ` |
/// | docker compose logs | `etcd-1  \| ` |
/// | logcli (Loki) | `2026-11-23T07:00:42Z {pod="etcd-0", container="etcd"} ` |
/// | etcd's end-to-end tests | `(member-0) (4711): ` |
///
/// Pasted text has other prefixes (spaces, `> `, quotation marks, host names, `Line 12: `), so every word start is then tried.
enum LineEnvelope {
  /// The maximum length of a collector's prefix, in bytes.
  static let lengthMaximum = 256

  /// The range of the program's own line; nil if the line has no known prefix.
  static func contents(of line: Span<UInt8>) -> Range<Int>? {
    let start =
      behindParentheses(line) ?? behindProcess(line) ?? LinePrefix.containerRuntime.match(line)?.end
      ?? behindBrackets(line)
      ?? behindBar(line) ?? behindTag(line) ?? LinePrefix.labels.match(line)?.end
    return start.map { $0..<line.count }
  }

  /// The timestamp at the start of a collector's prefix.
  static func time(of whole: Span<UInt8>) -> UInt64? {
    (Timestamp.readFixedWidth(whole) ?? Template.date(in: whole, at: 0)).map {
      UInt64(bitPattern: $0.nanoseconds)
    }
  }

  /// The offset after a leading `(name) (digits): `.
  static func behindParentheses(_ line: Span<UInt8>) -> Int? {
    guard line.count > 1, line[0] == UInt8(ascii: "("),
      let name = line.firstIndex(of: UInt8(ascii: ")"), before: lengthMaximum), line.matches(") (", at: name)
    else { return nil }
    var end = name + 3
    while end < line.count, line[end].isDigit { end += 1 }
    return end > name + 3 && line.matches("): ", at: end) ? end + 3 : nil
  }

  /// The offset of the next word after `start` whose first byte is in `openings`.
  static func nextWord(of line: Span<UInt8>, behind start: Int, openings: ByteSet) -> Int? {
    for i in start + 1..<max(start + 1, min(line.count, lengthMaximum)) where openings.contains(line[i]) {
      if !isPartOfWord(line[i - 1]) || isBehindColour(line, i) { return i }
    }
    return nil
  }

  /// The end of a line without trailing whitespace, colour codes, and a closing quote that matches the one before `start`.
  static func end(of line: Span<UInt8>, from start: Int = 0) -> Int {
    var end = line.count
    while end > start {
      switch line[end - 1] {
      case UInt8(ascii: " "), UInt8(ascii: "\t"): end -= 1
      case UInt8(ascii: "m"):
        guard let escape = startOfColour(line, endingAt: end), escape >= start else { return end }
        end = escape
      case UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "`"):
        guard start > 0, line[start - 1] == line[end - 1] else { return end }
        end -= 1
      default: return end
      }
    }
    return end
  }

  static func isPartOfWord(_ byte: UInt8) -> Bool { byte.isAlphanumeric || byte >= 0x80 }

  private static func isBehindColour(_ line: Span<UInt8>, _ i: Int) -> Bool {
    line[i - 1] == UInt8(ascii: "m") && startOfColour(line, endingAt: i) != nil
  }

  /// The start of `ESC [ digits m`; copied text has often lost the ESC.
  private static func startOfColour(_ line: Span<UInt8>, endingAt end: Int) -> Int? {
    var i = end - 2
    while i > 0, line[i].isDigit || line[i] == UInt8(ascii: ";") { i -= 1 }
    guard i >= 0, i < end - 2, line[i] == UInt8(ascii: "[") else { return nil }
    return i > 0 && line[i - 1] == 0x1b ? i - 1 : i
  }

  /// The offset after `name[digits]: `.
  static func behindProcess(_ line: Span<UInt8>) -> Int? {
    for i in 0..<min(line.count, lengthMaximum) where line[i] == UInt8(ascii: "[") {
      var end = i + 1
      while end < line.count, line[end].isDigit { end += 1 }
      guard end > i + 1, line.matches("]: ", at: end) else { continue }
      return end + 3
    }
    return nil
  }

  /// The offset after a syslog date and `host name: `.
  static func behindTag(_ line: Span<UInt8>) -> Int? {
    guard Timestamp.readFixedWidth(line)?.spelling == .syslog else { return nil }
    var blanks = 0
    // The host begins at offset 16, after a date such as `Nov 23 07:00:42 `.
    for i in 16..<max(16, min(line.count, lengthMaximum)) where line[i] == UInt8(ascii: " ") {
      blanks += 1
      if blanks == 2 { return i > 18 && line[i - 1] == UInt8(ascii: ":") ? i + 1 : nil }
    }
    return nil
  }

  /// The offset after a leading `[…] `.
  static func behindBrackets(_ line: Span<UInt8>) -> Int? {
    guard line.count > 1, line[0] == UInt8(ascii: "["),
      let end = line.firstIndex(of: UInt8(ascii: "]"), before: lengthMaximum), line.matches("] ", at: end)
    else { return nil }
    return end + 2
  }

  /// The offset after one word, spaces, `|` and an optional space.
  static func behindBar(_ line: Span<UInt8>) -> Int? {
    guard let bar = line.firstIndex(of: UInt8(ascii: "|"), before: lengthMaximum),
      line.matches(" |", at: bar - 1),
      let end = line.firstIndex(of: UInt8(ascii: " "), before: bar), end > 0
    else { return nil }
    for i in end..<bar where line[i] != UInt8(ascii: " ") { return nil }
    return line.matches("| ", at: bar) ? bar + 2 : bar + 1
  }
}

extension Span<UInt8> {
  /// The first offset of a byte within the first `limit` bytes.
  func firstIndex(of byte: UInt8, before limit: Int) -> Int? {
    for i in 0..<Swift.min(count, limit) where self[i] == byte { return i }
    return nil
  }
}
