/// Recognizes content that must reach its reader byte for byte.
package enum BinaryContent {
  /// The minimum number of leading zeros in a log that was truncated while open for writing.
  private static let holeLength = 64

  /// Whether the first bytes of a file are those of a binary format.
  package static func begins(_ prefix: ArraySlice<UInt8>) -> Bool {
    let start = Array(prefix.prefix(512))
    if start.count >= holeLength, start[..<holeLength].allSatisfy({ $0 == 0 }) { return false }
    if start.prefix(8).contains(0) || isProtobuf(start) { return true }
    // The journal's export format gives the length of a value that has control characters.
    if start.starts(with: "__CURSOR=".utf8) { return true }
    // More than 5% are control characters that text does not use; bell, white space and ESC do not count.
    return start.count { (1..<7).contains($0) || (14..<27).contains($0) } * 20 > start.count
  }

  /// Whether the bytes begin with field 1 as a number, or as a JSON object: etcd's snapshots and FizzBee's graphs do.
  private static func isProtobuf(_ start: [UInt8]) -> Bool {
    // The tag of field 1 is 0x08 for a number, and 0x0a, which is also a newline, for a length and bytes.
    guard start.first == 0x0a else { return start.first == 0x08 }
    guard let last = start.indices.dropFirst().prefix(4).first(where: { start[$0] < 0x80 }) else {
      return false
    }
    let isText = last == 1 && " \t\r\n[".utf8.contains(start[1])
    return !isText && start[(last + 1)...].starts(with: #"{""#.utf8)
  }
}
