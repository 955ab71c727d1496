import TraceEvents
import TraceIO

/// The end of a header.
extension LineHeader {
  /// Skips the timestamp, the source file and the marks that loggers put between the level and the message.
  static func startOfMessage(
    in line: [UInt8], after levelEnd: Int, skipsTimes: Bool = true, skipsTags: Bool = true
  ) -> Int {
    var position = levelEnd
    if levelEnd == 0 {
      position = LinePrefix.contents(of: line.span)?.lowerBound ?? 0
    } else if levelEnd < line.count, line[levelEnd].isLetter {
      // The line begins with an exception's name here; go back to include its Java package.
      while position > 0, line[position - 1].isWordByte || line[position - 1] == UInt8(ascii: ".") {
        position -= 1
      }
      return position
    } else if levelEnd < line.count, line[levelEnd].isDigit,
      let end = Platform.firstOffset(of: "] ", in: line.span.extracting(levelEnd...))
    {
      position = levelEnd + end + 2
    }
    while true {
      while position < line.count, " \t]>|):-".utf8.contains(line[position]) { position += 1 }
      guard position < line.count else { return levelEnd }
      if skipsTimes, let time = Timestamp.read(line.span, at: position), time.hasSeconds {
        position = time.end
      } else if skipsTags, let end = endOfTag(in: line, at: position) {
        position = end
      } else {
        return position
      }
    }
  }

  /// The end of a source file, a thread or a time, such as `[server.rs:12]`, `<0.459.0>` or `raft/node.go:12`.
  private static func endOfTag(in line: [UInt8], at start: Int) -> Int? {
    let closing: UInt8? =
      line[start] == UInt8(ascii: "[")
      ? UInt8(ascii: "]") : line[start] == UInt8(ascii: "<") ? UInt8(ascii: ">") : nil
    guard
      let end = line[start...].prefix(100).firstIndex(where: { closing == nil ? $0 <= 0x20 : $0 == closing }),
      end + 2 < line.count
    else { return nil }
    let tag = line[start..<end]
    // A tag such as `[region 102]` says what the line is about.
    let isSubject = tag.count > 2 && line[start + 1].isLetter && tag.contains { " =".utf8.contains($0) }
    // In a JSON line, the next blank lies within the message.
    guard !tag.contains(UInt8(ascii: "\"")) else { return nil }
    if closing != nil { return isSubject ? nil : end }
    if tag.first?.isCapital == true, tag.last?.isDigit == true, tag.contains(UInt8(ascii: ":")),
      line[end...].starts(with: " - ".utf8)
    {
      return end
    }
    let extensions: [StaticString] = [".go:", ".rs:", ".cc:", ".cpp:", ".java:"]
    return extensions.contains { Platform.firstOffset(of: $0, in: tag.span) != nil } ? end : nil
  }
}
