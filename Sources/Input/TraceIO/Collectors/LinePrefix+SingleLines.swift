import TraceEvents

/// Recognizes a collector's prefix that only some lines of a file have.
///
/// These patterns are looser than those of `match`, so they are tried only for lines that have none of a mapping's shapes.
///
/// | collector | before the line |
/// |---|---|
/// | journalctl, syslog | `Nov 23 07:00:42 host etcd[4711]: `, `Nov 23 07:00:42 host etcd: ` |
/// | CRI (Kubernetes log files) | `2026-11-23T07:00:42.123456789Z stderr F ` |
/// | kubectl logs --prefix | `[pod/etcd-0/etcd] ` |
/// | docker compose logs | `etcd-1  \| ` |
/// | logcli (Loki) | `2026-11-23T07:00:42Z {pod="etcd-0", container="etcd"} ` |
/// | etcd's end-to-end tests | `(member-0) (4711): ` |
extension LinePrefix {
  /// The range of the program's own line; nil if the line has no known prefix.
  package static func contents(of line: Span<UInt8>) -> Range<Int>? {
    let start =
      endOfParentheses(line) ?? endOfProcess(line) ?? containerRuntime.match(line)?.end
      ?? endOfBrackets(line)
      ?? endOfBar(line) ?? endOfTag(line) ?? labels.match(line)?.end
    return start.map { $0..<line.count }
  }

  /// The offset after a leading `(name) (digits): `.
  package static func endOfParentheses(_ line: Span<UInt8>) -> Int? {
    guard line.count > 1, line[0] == UInt8(ascii: "("),
      let name = line.offset(of: ")", limit: lengthMaximum), line.matches(") (", at: name)
    else { return nil }
    var end = name + 3
    while end < line.count, line[end].isDigit { end += 1 }
    return end > name + 3 && line.matches("): ", at: end) ? end + 3 : nil
  }

  /// The offset after `name[digits]: `.
  package static func endOfProcess(_ line: Span<UInt8>) -> Int? {
    for i in 0..<min(line.count, lengthMaximum) where line[i] == UInt8(ascii: "[") {
      var end = i + 1
      while end < line.count, line[end].isDigit { end += 1 }
      guard end > i + 1, line.matches("]: ", at: end) else { continue }
      return end + 3
    }
    return nil
  }

  /// The offset after a syslog date and `host name: `.
  package static func endOfTag(_ line: Span<UInt8>) -> Int? {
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
  package static func endOfBrackets(_ line: Span<UInt8>) -> Int? {
    guard line.count > 1, line[0] == UInt8(ascii: "["),
      let end = line.offset(of: "]", limit: lengthMaximum), line.matches("] ", at: end)
    else { return nil }
    return end + 2
  }

  /// The offset after one word, spaces, `|` and an optional space.
  package static func endOfBar(_ line: Span<UInt8>) -> Int? {
    guard let bar = line.offset(of: "|", limit: lengthMaximum),
      line.matches(" |", at: bar - 1),
      let end = line.offset(of: " ", limit: bar), end > 0
    else { return nil }
    for i in end..<bar where line[i] != UInt8(ascii: " ") { return nil }
    return line.matches("| ", at: bar) ? bar + 2 : bar + 1
  }
}
