/// Text as its program wrote it, with every line at the number that it has in the user's file.
///
/// It cuts the input at line ends and lets `LineCleaner` work in the reader's own buffer. Binary content passes unchanged.
final class TextStream: ByteStream {
  private enum Content { case unknown, binary, text }

  private var input: BufferedStream
  private var content = Content.unknown
  private var cleaner: LineCleaner
  /// The bytes after the last line end, which wait for the rest of their line.
  private var held: [UInt8] = []
  /// Cleaned bytes for a reader whose buffer is too small to work in.
  private var staged: BufferedStream?

  /// A longer incomplete line is delivered in parts.
  private static let heldMaximum = 1024
  private static let workingLength = 4 * heldMaximum

  init(_ input: BufferedStream, keepsColours: Bool) {
    self.input = input
    cleaner = LineCleaner(keepsColours: keepsColours)
  }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    if content == .unknown { recognizeContent() }
    if content == .binary { return try input.read(into: output) }
    if let staged, staged.unreadCount > 0 { return try staged.read(into: output) }
    guard output.count < Self.workingLength else { return try clean(into: output) }
    var bytes = [UInt8](repeating: 0, count: Self.workingLength)
    let count = try bytes.withUnsafeMutableBufferPointer { (bytes) throws(ReadingError) in
      try clean(into: UnsafeMutableRawBufferPointer(bytes))
    }
    staged = BufferedStream(bytes: Array(bytes[..<count]), name: input.name)
    return try staged?.read(into: output) ?? 0
  }

  private func recognizeContent() {
    input.lookAhead(512) { $0.contains(0x0a) }
    content = BinaryContent.begins(input.available) ? .binary : .text
    if content == .text, let decoder = CarriageReturnDecoder(recognizing: input) {
      input = BufferedStream(DecodedStream(input, decoder), name: input.name)
    }
    if content == .text { cleaner.commentLineCount = LeadingComments.lineCount(aboveJSONIn: input) }
  }

  private func clean(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    while true {
      held.withUnsafeBytes { output.copyMemory(from: $0) }
      var added = 0
      do throws(ReadingError) {
        added = try input.read(into: UnsafeMutableRawBufferPointer(rebasing: output[held.count...]))
      } catch {
        // The input repeats its error at the next read.
        if held.isEmpty { throw error }
      }
      let length = held.count + added
      if length == 0 { return 0 }
      let end = added == 0 ? length : deliverableLength(UnsafeRawBufferPointer(rebasing: output[..<length]))
      held = Array(output[end..<length])
      let narrowed = AppendedUTF16.narrow(UnsafeMutableRawBufferPointer(rebasing: output[..<end]))
      let count = cleaner.clean(
        UnsafeMutableRawBufferPointer(rebasing: output[..<narrowed]), isLast: added == 0)
      if count > 0 { return count }
    }
  }

  /// The length of the start that can be cleaned without seeing what follows.
  private func deliverableLength(_ bytes: UnsafeRawBufferPointer) -> Int {
    let lowest = max(bytes.count - Self.heldMaximum, 0)
    var end = bytes.count
    while end > lowest, bytes[end - 1] != 0x0a { end -= 1 }
    if end == lowest, end > 0 {
      // Part of a long line: neither a control sequence nor CRLF may be split.
      let tail = bytes.indices.suffix(64)
      return tail.last { bytes[$0] == 0x1b } ?? tail.last { bytes[$0] != 0x0d }.map { $0 + 1 } ?? bytes.count
    }
    // A prompt is removed if it turns out to be the last line.
    var start = max(end - 1, 0)
    while start > lowest, bytes[start - 1] != 0x0a { start -= 1 }
    let isWholeLine = start == 0 || bytes[start - 1] == 0x0a
    return isWholeLine && start < end
      && ShellPrompt.mayBeIdle(UnsafeRawBufferPointer(rebasing: bytes[start..<end - 1]))
      && ShellPrompt(UnsafeRawBufferPointer(rebasing: bytes[start..<end - 1])) == .idle
      ? start : end
  }
}
