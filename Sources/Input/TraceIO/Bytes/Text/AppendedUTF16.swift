/// Converts the lines that Windows PowerShell's `>>` has appended in UTF-16 to a file in another encoding.
///
/// Only ASCII is restored, which is what the messages of Raft libraries use.
enum AppendedUTF16 {
  /// Removes the zero bytes of such lines in place, and returns the new length.
  static func narrow(_ bytes: UnsafeMutableRawBufferPointer) -> Int {
    guard Platform.firstOffset(of: 0, in: UnsafeRawBufferPointer(bytes)) != nil else { return bytes.count }
    var start = 0
    var length = 0
    while start < bytes.count {
      let rest = UnsafeRawBufferPointer(rebasing: bytes[start...])
      let end = Platform.firstOffset(of: 0x0a, in: rest).map { start + $0 + 1 } ?? bytes.count
      let line = UnsafeRawBufferPointer(rebasing: bytes[start..<end])
      if isWide(line) {
        // 0xfe and 0xff are the bytes of a byte order mark.
        for i in start..<end where bytes[i] != 0 && bytes[i] < 0xfe {
          bytes[length] = bytes[i]
          length += 1
        }
      } else {
        UnsafeMutableRawBufferPointer(rebasing: bytes[length...]).copyMemory(from: line)
        length += line.count
      }
      start = end
    }
    return length
  }

  /// Whether about every second byte is zero.
  ///
  /// The zero of the last newline is a line by itself.
  private static func isWide(_ line: UnsafeRawBufferPointer) -> Bool {
    guard line.count >= 16 else { return line.count == 1 && line[0] == 0 }
    var zeros = 0
    for i in line.indices where line[i] == 0 {
      if i > 0, line[i - 1] == 0 { return false }
      zeros += 1
    }
    return zeros * 5 >= line.count * 2
  }
}
