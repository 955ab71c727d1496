/// What a file that an output would replace appears to be, judging by its name and its first bytes.
package enum ExistingFile {
  /// An output of raft-trace, which can be written again.
  case earlierOutput
  /// A log or a trace of a server, or a file that may contain one. It may be the only copy.
  case log
  case other

  private static let headLength = 1 << 16

  /// Examines a regular file; nil for anything else.
  package init?(at path: String) {
    guard Platform.status(of: path)?.kind == .regular else { return nil }
    let head = Self.head(of: path)
    let lines = head.split(separator: UInt8(ascii: "\n"))
    if Self.isDocument(head) || Self.isTrace(lines)
      || Self.isExcerpt(lines, isWhole: head.count < Self.headLength)
    {
      self = .earlierOutput
    } else if Self.isLogName(path) || Self.isPacked(head) || Self.isLog(lines) {
      self = .log
    } else {
      self = .other
    }
  }

  private static func head(of path: String) -> [UInt8] {
    guard let descriptor = try? Platform.openForReading(path) else { return [] }
    defer { try? Platform.close(descriptor) }
    var head = [UInt8](repeating: 0, count: headLength)
    let count = (try? Platform.read(descriptor, into: &head)) ?? 0
    return Array(head[..<count])
  }

  /// How each kind of document begins, and a text that distinguishes ours from those of other programs.
  private static let documents: [(start: [UInt8], mark: StaticString)] =
    [
      ("<!DOCTYPE html>", " – raft-trace</title>"),
      ("<?xml", "<!-- Title: raft_trace"), ("<?xml", "<!-- Title: state_space"),
      ("<?xml", #"role="img" font-family="Helvetica, Arial, sans-serif" stroke-linejoin="round">"#),
      ("digraph raft_trace {", "graph ["), ("digraph state_space {", "graph ["),
      ("(?<host>", #"{"format":"raft-trace""#),
      (#"{"traceEvents":["#, #""ph":"M","name":"process_name""#), (##"{"#meta":"##, "written by raft-trace"),
      (#"{"counterexample":"#, #""action_taken":"Init""#), (#"{"schema":"raft-trace/"#, "schema"),
    ].map { (start: String, mark: StaticString) in (Array(start.utf8), mark) }
    // Graphviz draws with cairo, which leaves no other mark than these.
    + [(Array("%PDF-".utf8), "\n%"), ([0x89] + "PNG".utf8, "bKGD")]

  private static func isDocument(_ head: [UInt8]) -> Bool {
    // These four bytes are the binary comment that cairo writes after the PDF version.
    if head.starts(with: "%PDF-".utf8), !head.dropFirst(10).starts(with: [0xb5, 0xed, 0xae, 0xfb]) {
      return false
    }
    if head.starts(with: "```".utf8) || head.starts(with: "sequenceDiagram".utf8) {
      return head.count < headLength && MermaidFile.isOurs(head)
    }
    let marked = head.starts(with: "<?xml".utf8) ? opening(ofSVG: head) : head[...]
    return documents.contains { head.starts(with: $0.start) && contains($0.mark, marked) }
  }

  /// An SVG file up to the end of its root's tag; a later mark belongs to a diagram that was pasted into it.
  private static func opening(ofSVG head: [UInt8]) -> ArraySlice<UInt8> {
    let root = head.indices.dropLast().first { index in
      head[index] == UInt8(ascii: "<") && !"?!".utf8.contains(head[index + 1])
    }
    guard let root, let end = head[root...].firstIndex(of: UInt8(ascii: ">")) else { return head.prefix(1) }
    return head[...end]
  }

  /// Whether raft-trace wrote a native trace; a server's own trace names another producer or lacks `at`.
  private static func isTrace(_ lines: [ArraySlice<UInt8>]) -> Bool {
    guard let header = lines.first, header.starts(with: #"{"format":"raft-trace""#.utf8) else { return false }
    if contains(#""producer":"#, header) { return contains(#""producer":"raft-trace"#, header) }
    let event = lines.dropFirst().first { !$0.starts(with: #"{"directive":"#.utf8) }
    return event.map { contains(#""at":""#, $0) } ?? true
  }

  /// Whether the lines are numbered as `minimize --to logs` numbers them, with the count of those that it omits.
  private static func isExcerpt(_ lines: [ArraySlice<UInt8>], isWhole: Bool) -> Bool {
    var (hasGap, isComplete, count) = (false, true, 0)
    for line in isWhole ? lines[...] : lines.dropLast() {
      let text = line.drop { $0 == UInt8(ascii: " ") }
      let label = text.prefix { $0.isDigit || $0 == UInt8(ascii: "#") }
      if line.starts(with: "==> ".utf8) {
        count = 0
      } else if text.starts(with: "… ".utf8) {
        hasGap = true
      } else {
        guard !label.isEmpty, text.dropFirst(label.count).starts(with: "  ".utf8) else { return false }
        count += 1
        isComplete = isComplete && label.elementsEqual(String(count).utf8)
      }
    }
    return hasGap || isComplete && count > 0
  }

  private static func isLogName(_ path: String) -> Bool {
    let words = (path.split(separator: "/").last ?? "").lowercased().split { ".-_".contains($0) }
    guard let last = words.last(where: { $0.first?.isLetter == true }) else { return false }
    return ["messages", "syslog", "journal", "wal", "snap"].contains(last) || words.count > 1 && last == "log"
  }

  /// Whether a file is compressed, an archive, or binary like a write-ahead log; a picture is none of these.
  private static func isPacked(_ head: [UInt8]) -> Bool {
    if head.dropFirst().starts(with: "PNG".utf8) || head.starts(with: "%PDF-".utf8) { return false }
    return head.contains(0) || BinaryContent.begins(head[...])
      || Container(of: BufferedStream(bytes: head, name: ""), waitsForTar: true) != nil
  }

  /// Whether a tenth of the lines are like those of logs; the others may be stack traces or a banner.
  private static func isLog(_ lines: [ArraySlice<UInt8>]) -> Bool {
    guard let first = lines.first, !first.starts(with: "<".utf8) || first.dropFirst().first?.isDigit == true
    else {
      return false
    }
    let sample = lines.prefix(500)
    return sample.count { isLogLine(ScannedText(Array($0.prefix(2048)))) } * 10 >= sample.count
  }

  /// Whether a line has a time of day, a Unix time, a level, or a word of Raft or of a client history.
  private static func isLogLine(_ line: ScannedText) -> Bool {
    var offset = 0
    while offset < line.count {
      let end = line.endOfWord(from: offset)
      let word = line.bytes[offset..<end]
      if word.last?.isDigit == true, line.has(oneOf: ":", at: end), line[end + 1].isDigit,
        line.has(oneOf: ":", at: end + 3), line[end + 4].isDigit
      {
        return true
      }
      if [10, 13, 16, 19].contains(word.count), word.first == UInt8(ascii: "1"), word.allSatisfy(\.isDigit) {
        return true
      }
      if LogLevel(named: word.span) != nil || logWords.contains(line.lowercased(offset..<end)) { return true }
      offset = end + 1
    }
    return false
  }

  private static let logWords: Set<String> = [
    "level", "msg", "message", "timestamp", "event", "term", "currentterm", "leader", "follower", "candidate",
    "invoke",
  ]

  private static func contains(_ text: StaticString, _ bytes: ArraySlice<UInt8>) -> Bool {
    Platform.firstOffset(of: text, in: bytes.span) != nil
  }
}
