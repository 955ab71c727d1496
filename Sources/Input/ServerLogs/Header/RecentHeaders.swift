import TraceEvents
import TraceIO

/// Remembers the headers of recent lines, because a logger changes only the digits before the level.
struct RecentHeaders {
  private static var length: Int { 48 }
  private static var count: Int { 4 }

  /// For each header, the lowest value of each byte, and then by how much each may be higher.
  private var bytes = [UInt8](repeating: 0, count: 2 * length * count)
  private var headers: [LineHeader] = []
  private var next = 0

  /// The header of a remembered line that begins in the same way.
  ///
  /// - Parameter text: a line, and optionally what follows it.
  func header(atStartOf text: Span<UInt8>) -> LineHeader? {
    guard text.count >= Self.length else { return nil }
    let bytes = bytes.span
    for slot in headers.indices {
      let start = slot &* 2 &* Self.length
      var differs: UInt8 = 0
      // The compiler turns this loop into vector instructions.
      for i in 0..<Self.length {
        let excess = text[unchecked: i] &- bytes[unchecked: start &+ i]
        differs |= excess > bytes[unchecked: start &+ Self.length &+ i] ? 1 : 0
      }
      if differs == 0 { return headers[slot] }
    }
    return nil
  }

  /// Remembers the start of a line that suffices to show its level.
  mutating func insert(_ header: LineHeader, of line: Span<UInt8>) {
    // The header of a failure without a level ends before its word, which another line may continue differently.
    guard line.byte(header.end - 1).isLetter else { return }
    let lengths = stride(from: header.end + 1, through: min(Self.length, line.count), by: 1)
    guard let length = lengths.first(where: { LineHeader(line.extracting(first: $0)) == header }) else {
      return
    }
    let start = next * 2 * Self.length
    for i in 0..<Self.length {
      (bytes[start + i], bytes[start + Self.length + i]) =
        i >= length ? (0, .max) : line[i].isDigit ? (UInt8(ascii: "0"), 9) : (line[i], 0)
    }
    if next < headers.count { headers[next] = header } else { headers.append(header) }
    next = (next + 1) % Self.count
  }
}
