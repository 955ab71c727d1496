/// Makes UTF-8 of UTF-16, as Windows' shells write what is redirected to a file.
final class UTF16Decoder {
  /// The marks with which such a file begins, the low byte first or last.
  static let marks: [[UInt8]] = [[0xff, 0xfe], [0xfe, 0xff]]

  private static let chunkLength = 1 << 16

  private let lowByteFirst: Bool
  /// Bytes of a character that is not whole yet.
  private var rest: [UInt8] = []
  /// What there was no room for.
  private var pending: [UInt8] = []

  init(lowByteFirst: Bool) { self.lowByteFirst = lowByteFirst }

  /// Moves the next text into a buffer; `count` is 0 at the end only.
  func decode(
    _ input: inout StoredInput, into output: UnsafeMutableRawBufferPointer, count: inout Int
  ) throws(ReadingError) {
    while pending.isEmpty {
      var chunk = [UInt8](repeating: 0, count: Self.chunkLength)
      let length = try chunk.withUnsafeMutableBufferPointer { (chunk) throws(ReadingError) in
        try input.read(into: UnsafeMutableRawBufferPointer(chunk))
      }
      if length == 0 { break }
      transcode(rest + chunk[..<length])
    }
    count = min(pending.count, output.count)
    output.copyBytes(from: pending[..<count])
    pending.removeFirst(count)
  }

  private func transcode(_ bytes: [UInt8]) {
    var units: [UInt16] = []
    units.reserveCapacity(bytes.count / 2)
    var i = 0
    while i + 1 < bytes.count {
      units.append(
        lowByteFirst
          ? UInt16(bytes[i]) | UInt16(bytes[i + 1]) << 8 : UInt16(bytes[i]) << 8 | UInt16(bytes[i + 1]))
      i += 2
    }
    // The first half of a pair waits for the second.
    if let last = units.last, 0xd800..<0xdc00 ~= last {
      units.removeLast()
      i -= 2
    }
    rest = Array(bytes[i...])
    pending = Array(String(decoding: units, as: UTF16.self).utf8)
  }
}
