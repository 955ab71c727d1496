import TraceEvents

/// What a file that an output would replace appears to be, judging by its name and its content.
package enum ExistingFile {
  /// An unchanged output of raft-trace, which can be written again.
  case earlierOutput
  /// A file that names raft-trace as its writer, but has no checksum that shows it unchanged.
  case changedOutput
  /// A log or a trace of a server, or a file that may contain one. It may be the only copy.
  case log
  case other

  /// Examines a regular file; nil for anything else.
  package init?(at path: String) {
    guard let file = FileEnds(at: path) else { return nil }
    if file.namesRaftTrace {
      self = file.matchesStamp ? .earlierOutput : .changedOutput
    } else if Self.isLogName(path) || Self.mayHoldLog(file.head) {
      self = .log
    } else {
      self = .other
    }
  }

  /// Whether raft-trace is named as the file's writer.
  package var isOutput: Bool { self == .earlierOutput || self == .changedOutput }

  /// How pictures and diagrams begin, which may be binary or have the words of Raft without being logs.
  private static let pictureStarts: [[UInt8]] =
    [[0x89] + "PNG".utf8, [0xff, 0xd8, 0xff]]
    + ["%PDF-", "GIF8", "digraph ", "sequenceDiagram", "```mermaid"].map { Array($0.utf8) }

  private static func mayHoldLog(_ head: [UInt8]) -> Bool {
    if pictureStarts.contains(where: { head.starts(with: $0) }) { return false }
    return isPacked(head) || isLog(head.split(separator: UInt8(ascii: "\n")))
  }

  private static func isLogName(_ path: String) -> Bool {
    let words = (path.split(separator: "/").last ?? "").lowercased().split { ".-_".contains($0) }
    guard let last = words.last(where: { $0.first?.isLetter == true }) else { return false }
    return ["messages", "syslog", "journal", "wal", "snap"].contains(last) || words.count > 1 && last == "log"
  }

  /// Whether a file is compressed, an archive, or binary like a write-ahead log.
  private static func isPacked(_ head: [UInt8]) -> Bool {
    head.contains(0) || BinaryContent.begins(head[...])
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
}
