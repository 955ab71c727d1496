/// A stream after all its layers of compression, and the archive format that it may still have.
struct Decompressed {
  let stream: BufferedStream
  /// Tar or zip; nil for a single file.
  let archive: Container?
  /// The number of layers around the stream, including those of the archives that contain it.
  let depth: Int

  /// Peels off compression until plain bytes or an archive appear; an error is left in the stream.
  init(_ stored: BufferedStream, depth: Int = 0, expansion: Expansion, waitsForTar: Bool = true) {
    var stream = stored
    var depth = depth
    var archive: Container?
    while archive == nil, let container = Container(of: stream, waitsForTar: waitsForTar) {
      depth += 1
      do throws(ReadingError) {
        try expansion.requireAllowed(depth: depth)
        if let decoder = try Self.decoder(of: container, stream) {
          stream = BufferedStream(DecodedStream(stream, decoder, expansion: expansion), name: stream.name)
        } else {
          archive = container
        }
      } catch {
        stream = BufferedStream(ClosureStream(failingWith: error), name: stream.name)
      }
    }
    self.stream = stream
    self.archive = archive
    self.depth = depth
  }

  /// Nil for an archive.
  private static func decoder(of container: Container, _ stream: BufferedStream) throws(ReadingError)
    -> (any StreamDecoder)?
  {
    switch container {
    case .gzip: return GzipDecoder()
    case .zstd: return ZstdDecoder()
    case .xz, .bzip2: return try LibraryDecoder(container, stream)
    case .tar, .zip: return nil
    case .sevenZip, .rar, .lz4:
      throw ReadingError(
        file: stream.name, found: "\(container.rawValue) data",
        expected: "tar, zip, gzip, zstd, xz or bzip2; unpack the file first")
    }
  }
}
