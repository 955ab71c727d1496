/// The content of one stored file: decompressed, and as UTF-8 if it is UTF-16.
///
/// The layers are recognized at the first read, so that opening a pipe does not wait for its writer.
final class ContentStream: ByteStream {
  private var stream: BufferedStream
  private let expansion: Expansion
  /// Whether the first read has set up the decoders.
  private var hasLayers = false
  /// Whether another thread may decompress the file, in which case nothing else may access the expansion.
  var readsAhead: Bool

  init(_ stored: any ByteStream, name: String, windowLength: Int, expansion: Expansion) {
    self.expansion = expansion
    readsAhead = stored is FileStream
    stream = BufferedStream(expansion.counting(stored), name: name, windowLength: windowLength)
  }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    if !hasLayers {
      hasLayers = true
      let content = Decompressed(stream, expansion: expansion, waitsForTar: false)
      if let archive = content.archive {
        throw ReadingError(
          file: stream.name, found: "a \(archive.rawValue) archive",
          expected: "a single file; specify a member, as in ARCHIVE/n1/server.log")
      }
      stream = content.stream
      if readsAhead, content.depth > 0 { stream = BufferedStream(ReadAheadStream(stream), name: stream.name) }
      if let decoder = UTF16Decoder(recognizing: stream) {
        stream = BufferedStream(DecodedStream(stream, decoder), name: stream.name)
      }
    }
    return try stream.read(into: output)
  }
}
