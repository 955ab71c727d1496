/// The escape sequences with which programs colour their output and set a terminal's title (ECMA-48 §5.4, §5.6).
enum ControlSequences {
  /// Removes the sequences from a line in place, and returns its new length; an incomplete sequence stays.
  static func remove(from line: UnsafeMutableRawBufferPointer) -> Int {
    guard let base = line.baseAddress else { return 0 }
    let bytes = UnsafeRawBufferPointer(line)
    var start = 0
    var length = 0
    while start < line.count {
      let escape = Platform.firstOffset(of: 0x1b, in: UnsafeRawBufferPointer(rebasing: bytes[start...]))
        .map { start + $0 }
      let sequenceEnd = escape.flatMap { end(ofSequenceAt: $0, bytes) }
      let keptEnd = escape.map { sequenceEnd == nil ? $0 + 1 : $0 } ?? line.count
      (base + length).copyMemory(from: base + start, byteCount: keptEnd - start)
      length += keptEnd - start
      start = sequenceEnd ?? keptEnd
    }
    return length
  }

  private static func end(ofSequenceAt start: Int, _ line: UnsafeRawBufferPointer) -> Int? {
    guard start + 2 < line.count else { return nil }
    var i = start + 2
    switch line[start + 1] {
    case UInt8(ascii: "["):
      while i < line.count, line[i] >= 0x30, line[i] <= 0x3f { i += 1 }
      return i < line.count && line[i] >= 0x40 && line[i] <= 0x7e ? i + 1 : nil
    case UInt8(ascii: "]"):
      while i < line.count, line[i] != 0x07, line[i] != 0x1b { i += 1 }
      if i < line.count, line[i] == 0x07 { return i + 1 }
      return i + 1 < line.count && line[i + 1] == UInt8(ascii: "\\") ? i + 2 : nil
    // `tput sgr0` selects a character set.
    case UInt8(ascii: "("): return i + 1
    default: return nil
    }
  }
}
