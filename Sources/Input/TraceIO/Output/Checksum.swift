private import CZlib

/// The CRC-32 of a file, apart from the bytes in which the file stores it.
///
/// Carriage returns do not count, because Git may add them when it checks a file out.
struct Checksum {
  static let digitCount = 8

  /// The offsets in the file that do not count.
  var omitted: Range<Int>
  /// The number of bytes that were added.
  private(set) var length = 0
  private var crc: UInt = 0

  init(omitting omitted: Range<Int> = 0..<0) { self.omitted = omitted }

  /// The value in hexadecimal.
  var digits: [UInt8] {
    let text = String(crc, radix: 16).utf8
    return repeatElement(UInt8(ascii: "0"), count: Self.digitCount - text.count) + Array(text)
  }

  /// Adds the next bytes of the file.
  mutating func add(_ bytes: [UInt8]) {
    let before = bytes.prefix(max(omitted.lowerBound - length, 0))
    let after = bytes.dropFirst(max(omitted.upperBound - length, 0))
    for part in [before, after] {
      part.withUnsafeBytes { addWithoutReturns($0) }
    }
    length += bytes.count
  }

  private mutating func addWithoutReturns(_ bytes: UnsafeRawBufferPointer) {
    var rest = bytes
    while !rest.isEmpty {
      let count = Platform.firstOffset(of: UInt8(ascii: "\r"), in: rest) ?? rest.count
      crc = crc32_z(crc, rest.assumingMemoryBound(to: UInt8.self).baseAddress, count)
      rest = UnsafeRawBufferPointer(rebasing: rest.dropFirst(count + 1))
    }
  }
}
