/// Decompression of xz and bzip2 by libarchive.
///
/// gzip and zstd have decoders of their own, which deliver every byte before a damaged place and never wait for a full block.
final class LibraryDecoder: StreamDecoder {
  let hasLargeWindow: Bool
  private let reader: ArchiveReader
  private let hasContent: Bool

  init(_ container: Container, _ input: BufferedStream) throws(ReadingError) {
    hasLargeWindow = container == .xz && Self.declaresLargeDictionary(input)
    reader = try ArchiveReader(container, input, name: input.name)
    hasContent = try reader.nextEntry() != nil
  }

  func decode(_ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int)
    throws(ReadingError)
  {
    guard hasContent else { return }
    count += try reader.read(into: UnsafeMutableRawBufferPointer(rebasing: output[count...]))
  }

  /// Whether the LZMA2 filter (ID 0x21, one property byte) in the first block header asks for more than 128 MiB.
  private static func declaresLargeDictionary(_ input: BufferedStream) -> Bool {
    input.lookAhead(48)
    let header = Array(input.available.prefix(48).dropFirst(14))
    let filter = header.indices.dropLast(2).first { header[$0] == 0x21 && header[$0 + 1] == 1 }
    // The property byte 30 encodes a dictionary of 128 MiB.
    return filter.map { header[$0 + 2] > 30 } ?? false
  }
}
