/// Converts UTF-16, which Windows' shells write when output is redirected, to UTF-8.
final class UTF16Decoder: StreamDecoder {
  private let lowByteFirst: Bool
  /// The bytes of a character that is not complete yet.
  private var rest: [UInt8] = []
  /// The converted bytes that are not delivered yet.
  private var pending: ArraySlice<UInt8> = []

  /// Nil unless the stream begins with a byte order mark, or with ASCII text in two bytes per character.
  init?(recognizing stream: BufferedStream) {
    if stream.begins(with: [0xff, 0xfe]) {
      lowByteFirst = true
    } else if stream.begins(with: [0xfe, 0xff]) {
      lowByteFirst = false
    } else {
      guard stream.available.prefix(8).contains(0) else { return nil }
      stream.lookAhead(64)
      let start = Array(stream.available.prefix(64))
      guard let order = [true, false].first(where: { Self.isText(Self.units(start, lowByteFirst: $0)) })
      else {
        return nil
      }
      lowByteFirst = order
    }
  }

  func decode(_ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int)
    throws(ReadingError)
  {
    while pending.isEmpty {
      if input.unreadCount == 0 {
        guard try input.refill() else { return }
      }
      input.consume { bytes in
        let taken = bytes.prefix(1 << 16)
        transcode(rest + taken)
        return taken.count
      }
    }
    let length = min(pending.count, output.count - count)
    pending.prefix(length).withUnsafeBytes {
      UnsafeMutableRawBufferPointer(rebasing: output[count...]).copyMemory(from: $0)
    }
    pending = pending.dropFirst(length)
    count += length
  }

  private func transcode(_ bytes: [UInt8]) {
    var units = Self.units(bytes, lowByteFirst: lowByteFirst)
    // The first half of a surrogate pair waits for the second.
    if let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
    rest = Array(bytes[(2 * units.count)...])
    pending = Array(String(decoding: units, as: UTF16.self).utf8)[...]
  }

  private static func units(_ bytes: [UInt8], lowByteFirst: Bool) -> [UInt16] {
    var units = [UInt16](repeating: 0, count: bytes.count / 2)
    bytes.withUnsafeBytes { bytes in
      units.withUnsafeMutableBytes {
        $0.copyMemory(from: UnsafeRawBufferPointer(rebasing: bytes[..<$0.count]))
      }
    }
    let isNativeOrder = lowByteFirst == (UInt16(littleEndian: 1) == 1)
    return isNativeOrder ? units : units.map(\.byteSwapped)
  }

  private static func isText(_ units: [UInt16]) -> Bool {
    let asciiCount = units.count { (0x20..<0x7f).contains($0) || [0x09, 0x0a, 0x0d, 0x1b].contains($0) }
    return units.count >= 4 && !units.contains(0) && asciiCount * 4 >= units.count * 3
  }
}
