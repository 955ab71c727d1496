private import CZlib

/// The name raft-trace and a checksum in a file that it wrote, which allow a later command to replace the file.
///
/// Each format has one place for the stamp, near the start or the end of the file, where its readers ignore it. The checksum
/// covers all other bytes, so it matches neither an edited file nor a document that contains one of our diagrams.
package enum OutputStamp {
  private static let words = "written by raft-trace"

  /// The end of an excerpt's last line, which counts the lines that follow the excerpt.
  package static let ofExcerpt = "(excerpt \(words))"
  /// The last line of a behavior in the style of TLC.
  package static let ofTLCText = "This behavior was \(words)."
  /// The last line of a Mermaid diagram.
  package static let ofMermaid = "  %% \(words)"

  /// What stands between the name and the digits of the checksum.
  static let label = ", checksum "
  private static let blank = label + String(repeating: "0", count: Checksum.digitCount)
  private static let producer = #""producer":"raft-trace"#
  private static let commands = ["convert", "minimize", "simulate", "hunt", "explore"]

  private static let pngStart: [UInt8] = [0x89] + "PNG".utf8
  /// The length of a PNG file's signature and of `IHDR`, which must be its first chunk.
  private static let pngHeaderLength = 33
  /// A `tEXt` chunk with the standard keyword for the program that made the image, without its length and its CRC.
  private static let pngChunk = "tEXtSoftware\0raft-trace"

  /// Stamps a whole file of any format.
  static func added(to bytes: [UInt8]) -> [UInt8] {
    var stamped = bytes
    guard let offset = reserve(in: &stamped) else { return bytes }
    var checksum = Checksum(omitting: omittedBytes(at: offset, in: stamped))
    checksum.add(stamped)
    let end = offset + Checksum.digitCount
    stamped.replaceSubrange(offset..<end, with: checksum.digits)
    if stamped.starts(with: pngStart) {
      let chunk = Array(stamped[(pngHeaderLength + 4)..<end])
      stamped.replaceSubrange(end..<end + 4, with: bigEndian(crc32(0, chunk, uInt(chunk.count))))
    }
    return stamped
  }

  /// Makes room for the checksum in a part of a trace, and returns its offset there; nil if it belongs in another part.
  static func reserve(inTrace part: inout [UInt8], isFirst: Bool) -> Int? {
    let inHeader = isFirst ? endOfName(inHeaderOf: part) : nil
    guard let offset = inHeader ?? part.endOfLast(producer) else { return nil }
    return insert(into: &part, at: offset)
  }

  /// The bytes that a checksum at this offset does not cover: its digits and, in a PNG file, the CRC that depends on them.
  static func omittedBytes(at offset: Int, in head: [UInt8]) -> Range<Int> {
    offset..<offset + Checksum.digitCount + (head.starts(with: pngStart) ? 4 : 0)
  }

  /// Whether the first or the last bytes of a file name raft-trace as its writer, with or without a checksum.
  static func isNamed(in bytes: [UInt8]) -> Bool {
    let producers = [producer + "\"", producer + label] + commands.map { "\(producer) \($0)" }
    return ([words, pngChunk] + producers).contains { bytes.firstRange(of: $0.utf8) != nil }
  }

  /// The writers of traces, excerpts and Mermaid put the name in place; the other formats get it here.
  private static func reserve(in bytes: inout [UInt8]) -> Int? {
    if bytes.starts(with: pngStart) {
      let length = bigEndian(UInt((pngChunk + blank).utf8.count - 4))
      return insert(length + pngChunk.utf8, and: [0, 0, 0, 0], into: &bytes, at: pngHeaderLength)
    }
    if bytes.starts(with: "%PDF-".utf8) {
      // No offset in the file points beyond its last `startxref`, so all of them stay valid.
      guard let end = bytes.endOfLast("startxref") else { return nil }
      return insert("%\(words)".utf8, and: "\n".utf8, into: &bytes, at: end - "startxref".utf8.count)
    }
    let firstLine = bytes.prefix { $0 != UInt8(ascii: "\n") }
    if bytes.starts(with: "<?xml ".utf8) || bytes.starts(with: "<!DOCTYPE html>".utf8) {
      return insert("<!-- \(words)".utf8, and: " -->".utf8, into: &bytes, at: firstLine.count)
    }
    if bytes.starts(with: "digraph ".utf8) {
      return insert(" // \(words)".utf8, into: &bytes, at: firstLine.count)
    }
    // An excerpt may quote a trace's header, so the words come before the producer.
    let offset = endOfName(inHeaderOf: bytes) ?? bytes.endOfLast(words) ?? bytes.endOfLast(producer)
    return offset.map { insert(into: &bytes, at: $0) }
  }

  /// Where the writer's name ends in the header of a native trace, a ShiViz log or an ITF file.
  private static func endOfName(inHeaderOf bytes: [UInt8]) -> Int? {
    let itf = ##"{"#meta":{"format":"ITF","description":"\##(words)"##
    if bytes.starts(with: itf.utf8) { return itf.utf8.count }
    let hasHeader = [#"{"format":"raft-trace""#, "(?<host>"].contains { bytes.starts(with: $0.utf8) }
    guard hasHeader, let name = bytes.firstRange(of: producer.utf8) else { return nil }
    return bytes[name.upperBound...].firstIndex(of: UInt8(ascii: "\""))
  }

  /// Inserts a blank checksum between two texts, and returns the offset of its digits.
  private static func insert(
    _ opening: some Collection<UInt8> = [], and closing: some Collection<UInt8> = [],
    into bytes: inout [UInt8], at offset: Int
  ) -> Int {
    bytes.insert(contentsOf: Array(opening) + blank.utf8 + closing, at: offset)
    return offset + opening.count + label.utf8.count
  }

  private static func bigEndian(_ number: UInt) -> [UInt8] {
    [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: number >> $0) }
  }
}

extension [UInt8] {
  /// Where the last occurrence of a text ends, if it is among the bytes in which a stamp may end a file.
  func endOfLast(_ text: String) -> Int? {
    suffix(FileEnds.tailLength).ranges(of: text.utf8).last?.upperBound
  }
}
