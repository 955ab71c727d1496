/// A compression or an archive format, recognized by its first bytes and never by a file's name.
enum Container: String {
  case gzip, zstd, xz, bzip2, tar, zip
  // These are recognized only to be named in an error.
  case sevenZip = "7-Zip"
  case rar = "RAR"
  case lz4 = "LZ4"

  /// The length of a tar header.
  static let tarBlockLength = 512

  private static let signatures: [(magic: [UInt8], container: Container)] =
    [
      (Compression.gzip.magic, .gzip), (Compression.zstd.magic, .zstd),
      ([0xfd, 0x37, 0x7a, 0x58, 0x5a, 0], .xz),
      // A local file header, the end record of an empty archive, and the mark of a spanned one.
      ([0x50, 0x4b, 3, 4], .zip), ([0x50, 0x4b, 5, 6], .zip), ([0x50, 0x4b, 7, 8], .zip),
      ([0x37, 0x7a, 0xbc, 0xaf, 0x27, 0x1c], .sevenZip), ([0x52, 0x61, 0x72, 0x21, 0x1a, 7], .rar),
      ([4, 0x22, 0x4d, 0x18], .lz4),
    ]

  /// Recognizes the container of a stream without consuming anything; nil for plain bytes.
  ///
  /// - Parameter waitsForTar: whether to wait for a whole tar header, or to judge by what a pipe has delivered.
  init?(of stream: BufferedStream, waitsForTar: Bool) {
    stream.lookAhead(1)
    guard let first = stream.available.first else { return nil }
    if let known = Self.signatures.first(where: { $0.magic[0] == first && stream.begins(with: $0.magic) }) {
      self = known.container
    } else if first & 0xf0 == 0x50, stream.begins(with: [first, 0x2a, 0x4d, 0x18]) {
      // A skippable frame (RFC 8878 §3.1.2), with which pzstd begins its files.
      self = .zstd
    } else if Self.isBzip2(stream) {
      self = .bzip2
    } else {
      if waitsForTar { stream.lookAhead(Self.tarBlockLength) { $0.contains(UInt8(ascii: "\n")) } }
      guard Self.isTarHeader(Array(stream.available.prefix(Self.tarBlockLength))) else { return nil }
      self = .tar
    }
  }

  /// Whether `BZh` and a digit are followed by the mark of a block or of the end; text can begin with the letters alone.
  private static func isBzip2(_ stream: BufferedStream) -> Bool {
    guard stream.begins(with: Array("BZh".utf8)) else { return false }
    stream.lookAhead(10)
    let mark = Array(stream.available.dropFirst(4).prefix(6))
    return mark == [0x31, 0x41, 0x59, 0x26, 0x53, 0x59] || mark == [0x17, 0x72, 0x45, 0x38, 0x50, 0x90]
  }

  /// Whether a block has the magic of POSIX tar, or the checksum that older variants also have.
  private static func isTarHeader(_ block: [UInt8]) -> Bool {
    // In a tar header, the checksum is at 148..<156 and is summed as spaces, and the magic is at 257..<262.
    guard block.count > 262, block[..<157].contains(0) else { return false }
    if block[257...].starts(with: "ustar".utf8) { return true }
    let field = 148..<156
    let digits = String(decoding: block[field].filter { $0 != 0 && $0 != 0x20 }, as: UTF8.self)
    return Int(digits, radix: 8)
      == block.indices.reduce(0) { $0 + Int(field.contains($1) ? 0x20 : block[$1]) }
  }
}
