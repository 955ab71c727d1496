/// The bytes of a trace: a file, a member of an archive, standard input or memory.
///
/// gzip, zstd, xz and bzip2 are decompressed, also when nested, and UTF-16 becomes UTF-8. Both are recognized by the first
/// bytes, not by the file's name, and on pipes too. Compressed streams that follow each other are one stream.
public final class ByteSource: ByteStream {
  /// Names standard input in messages and reports.
  public static let standardInputName = "standard input"

  /// Names the input in messages, as the user gave it.
  public let name: String

  /// What a `LineReader` removes from the text; set it before creating the reader.
  package var cleaning = TextCleaning.full

  private var stream: BufferedStream
  private let expansion: Expansion
  /// Weak, because `stream` owns it and releases it at the end of the input.
  private weak var content: ContentStream?
  /// Lets the name of a pipe be opened again after `stream` has ended.
  private var pipe: PipeCopy?

  /// Opens a file, a member such as `bundle.tgz/n1/etcd.log`, or standard input if the path is `-`.
  ///
  /// Throws `missingFile`, `isDirectory` or `unreadable`.
  public convenience init(path: String) throws(ReadingError) {
    let stored = try InputPath.open(path)
    self.init(stored: stored, name: InputPath.name(of: path))
    pipe = (stored as? PipeStream)?.copy
    if stored is FileStream { expansion.reopen = { try? InputPath.open(path) } }
  }

  /// Reads a descriptor that is already open.
  ///
  /// `windowLength` is the size in bytes of one read of compressed data.
  public convenience init(
    descriptor: CInt, name: String, closesDescriptor: Bool = false, windowLength: Int = 1 << 18
  ) {
    precondition(windowLength > 0, "the window must hold a byte")
    self.init(
      stored: DescriptorStream(descriptor, name: name, closesDescriptor: closesDescriptor), name: name,
      windowLength: windowLength)
  }

  public convenience init(bytes: [UInt8], name: String = "memory") {
    self.init(stored: BufferedStream(bytes: bytes, name: name), name: name)
  }

  /// Reads any stream of stored bytes.
  package init(
    stored: any ByteStream, name: String, windowLength: Int = 1 << 18, limits: InputLimits = InputLimits()
  ) {
    self.name = name
    expansion = Expansion(of: name, limits: limits)
    let content = ContentStream(stored, name: name, windowLength: windowLength, expansion: expansion)
    stream = BufferedStream(content, name: name)
    self.content = content
  }

  /// Moves the next decompressed bytes into a buffer that is not empty; returns their number, 0 at the end.
  ///
  /// An error comes only after all bytes before it were delivered, and again at each later call.
  public func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    precondition(!output.isEmpty, "0 bytes read would look like the end")
    return try stream.read(into: output)
  }

  /// Reads into an array from `offset` on, which must be below its count.
  public func read(into buffer: inout [UInt8], from offset: Int) throws(ReadingError) -> Int {
    try stream.read(into: &buffer, from: offset)
  }

  /// Returns up to `count` of the next bytes without consuming them; fewer only if the input ends or fails.
  ///
  /// A failure is kept for the read that reaches it.
  public func prefix(_ count: Int) -> [UInt8] {
    stream.lookAhead(count)
    return Array(stream.available.prefix(count))
  }

  /// Returns all bytes that are left, for formats that are one document; throws `inputTooLong` past a maximum.
  public func readToEnd(lengthMaximum: Int) throws(ReadingError) -> [UInt8] {
    var bytes: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = try read(into: &chunk, from: 0)
      if count == 0 { return bytes }
      guard bytes.count + count <= lengthMaximum else {
        throw ReadingError(file: name, kind: .inputTooLong(maximum: lengthMaximum))
      }
      bytes += chunk[..<count]
    }
  }

  /// Consumes bytes while they expand far more than logs do, and throws if they exceed the limit.
  ///
  /// This finds a decompression bomb much faster than a search through its lines would. Nothing may have been read before.
  ///
  /// - Parameter start: the number of bytes that are consumed even if they expand little.
  package func requireBoundedExpansion(after start: Int = 0) throws(ReadingError) {
    content?.readsAhead = false
    expansion.reopen = nil
    var chunk = [UInt8](repeating: 0, count: 1 << 20)
    var length = 0
    while length < start + 2 * chunk.count || expansion.isSuspicious,
      let count = try? read(into: &chunk, from: 0),
      count > 0
    {
      length += count
    }
    if let excess = expansion.excess { throw excess }
  }

  /// Applies `cleaning` to the bytes that are left.
  func startCleaning() {
    guard cleaning != .none else { return }
    stream = BufferedStream(TextStream(stream, keepsColours: cleaning == .keepingColours), name: name)
    cleaning = .none
  }
}
