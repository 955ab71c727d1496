private import CZlib

/// The name raft-trace in a file that it wrote, which allows a later command to replace the file.
///
/// Each format has one place for the stamp, at the start or at the end of the file, where its readers ignore it. The name anywhere
/// else is no stamp, because a user's file may mention raft-trace or contain one of its diagrams.
package enum OutputStamp {
  private static let words = "written by raft-trace"

  /// The end of an excerpt's last line, which counts the lines that follow the excerpt.
  package static let ofExcerpt = "(excerpt \(words))"
  /// The last line of a behavior in the style of TLC.
  package static let ofTLCText = "This behavior was \(words)."

  private static let xmlComment = "<!-- \(words) -->"
  private static let dotComment = " // \(words)"
  private static let pdfComment = "%\(words)\n"
  private static let pngStart: [UInt8] = [0x89] + "PNG".utf8
  /// The length of a PNG file's signature and of `IHDR`, which must be its first chunk.
  private static let pngHeaderLength = 33

  /// A `tEXt` chunk with the standard keyword for the program that made the image.
  private static let pngChunk: [UInt8] = {
    func bigEndian(_ number: UInt) -> [UInt8] {
      [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: number >> $0) }
    }
    let text = Array("Software\0raft-trace".utf8)
    let content = Array("tEXt".utf8) + text
    return bigEndian(UInt(text.count)) + content + bigEndian(crc32(0, content, uInt(content.count)))
  }()

  /// Stamps a PNG, PDF, SVG, HTML or DOT file; the writers of the other formats add their stamps themselves.
  static func added(to bytes: [UInt8]) -> [UInt8] {
    guard let (offset, stamp) = insertion(into: bytes) else { return bytes }
    var stamped = bytes
    stamped.insert(contentsOf: stamp, at: offset)
    return stamped
  }

  private static func insertion(into bytes: [UInt8]) -> (offset: Int, stamp: [UInt8])? {
    if bytes.starts(with: pngStart), bytes.count > pngHeaderLength { return (pngHeaderLength, pngChunk) }
    if bytes.starts(with: "%PDF-".utf8) {
      // No offset in the file points beyond its last `startxref`, so all of them stay valid.
      let keyword = bytes.indices.last { bytes[$0...].starts(with: "startxref".utf8) }
      return keyword.map { ($0, Array(pdfComment.utf8)) }
    }
    guard let lineEnd = bytes.firstIndex(of: UInt8(ascii: "\n")),
      let comment = comment(after: String(decoding: bytes[..<lineEnd], as: UTF8.self))
    else { return nil }
    return (lineEnd, Array(comment.utf8))
  }

  /// The stamp that ends the first line of an SVG, HTML or DOT file; nil for the first line of anything else.
  private static func comment(after line: String) -> String? {
    if line.wholeMatch(of: #/<\?xml [^<>]*\?>|<!DOCTYPE html>/#) != nil { return xmlComment }
    return line.wholeMatch(of: #/digraph \w+ \{/#) == nil ? nil : dotComment
  }

  static func isOn(_ file: FileEnds) -> Bool {
    if file.head.starts(with: pngStart) { return file.head.dropFirst(pngHeaderLength).starts(with: pngChunk) }
    if file.head.starts(with: "%PDF-".utf8) {
      let trailer = file.ending.firstMatch(of: #/\n(%.*\n)startxref\n\d+\n%%EOF$/#)
      return trailer.map { $0.1 == pdfComment } ?? false
    }
    let lines = file.lines
    return isInFirstLine(lines) || isInHeader(lines) || isInJSON(file) || isInLastLine(file, lines)
      || file.isWhole && MermaidFile(lines)?.isSigned == true
  }

  private static func isInFirstLine(_ lines: [String]) -> Bool {
    guard let line = lines.first,
      let stamp = [xmlComment, dotComment].first(where: { line.hasSuffix($0) })
    else { return false }
    let unstamped: Substring = line.dropLast(stamp.count)
    return comment(after: String(unstamped)) == stamp
  }

  /// Whether a command is the producer of a native trace or a ShiViz log; the format's name is in a server's own trace too.
  private static func isInHeader(_ lines: [String]) -> Bool {
    let isShiViz = lines.first?.hasPrefix("(?<host>") == true
    let header =
      #/\{"format":"raft-trace",.*,"producer":"raft-trace (?:convert|minimize|simulate|hunt|explore)"\}/#
    return lines.dropFirst(isShiViz ? 1 : 0).first?.wholeMatch(of: header) != nil
  }

  /// Whether the file is a stamped export (ITF, Perfetto or TLC's JSON) or a report.
  private static func isInJSON(_ file: FileEnds) -> Bool {
    if file.head.starts(with: #"{"traceEvents":["#.utf8) {
      return file.ending.contains(#/"otherData":\{"producer":"raft-trace","time":"[^"]*"\}\}$/#)
    }
    if file.head.starts(with: #"{"counterexample":"#.utf8) {
      return file.ending.hasSuffix(#"],"producer":"raft-trace"}"#)
    }
    let itf = ##"{"#meta":{"format":"ITF","description":"\##(words)"##
    return [itf + "\"", itf + ";", #"{"schema":"raft-trace/"#].contains { file.head.starts(with: $0.utf8) }
  }

  /// The first lines must fit too, or the output was appended to a user's notes.
  private static func isInLastLine(_ file: FileEnds, _ lines: [String]) -> Bool {
    if file.ending.hasSuffix(ofExcerpt) { return lines.allSatisfy { ExcerptLine($0) != nil } }
    return file.ending.hasSuffix("\n" + ofTLCText) && file.head.starts(with: "Error: ".utf8)
  }
}
