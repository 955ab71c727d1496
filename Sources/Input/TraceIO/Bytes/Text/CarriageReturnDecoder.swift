/// Converts the line ends of a file that uses CR alone to LF.
final class CarriageReturnDecoder: StreamDecoder {
  private var followsCarriageReturn = false

  /// Nil unless the start of the stream has CR between lines and no LF, except perhaps as its last byte.
  ///
  /// In other files a lone CR redraws a progress bar, and editors do not count it as a line end.
  init?(recognizing stream: BufferedStream) {
    let length = 1 << 16
    stream.lookAhead(length) { Self.lineEnds(in: $0).hasLineFeed }
    guard Self.lineEnds(in: stream.available.prefix(length)).hasCarriageReturn else { return nil }
    stream.lookAhead(length) { Self.lineEnds(in: $0.dropLast()).hasLineFeed }
    guard !Self.lineEnds(in: stream.available.prefix(length).dropLast()).hasLineFeed else { return nil }
  }

  func decode(_ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int)
    throws(ReadingError)
  {
    while count == 0 {
      let length = try input.read(into: output)
      if length == 0 { return }
      var i = 0
      while i < length {
        let byte = output[i]
        if byte != 0x0a || !followsCarriageReturn {
          output[count] = byte == 0x0d ? 0x0a : byte
          count += 1
        }
        followsCarriageReturn = byte == 0x0d
        i += 1
      }
    }
  }

  /// Whether there is an LF, and whether a CR occurs inside the text before the first LF.
  private static func lineEnds(in bytes: ArraySlice<UInt8>) -> (hasLineFeed: Bool, hasCarriageReturn: Bool) {
    bytes.withUnsafeBytes { bytes in
      let lineFeed = Platform.firstOffset(of: 0x0a, in: bytes)
      var end = lineFeed ?? bytes.count
      while end > 0, bytes[end - 1] == 0x0d { end -= 1 }
      return (
        lineFeed != nil,
        Platform.firstOffset(of: 0x0d, in: UnsafeRawBufferPointer(rebasing: bytes[..<end])) != nil
      )
    }
  }
}
