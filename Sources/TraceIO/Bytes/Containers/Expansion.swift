/// Counts the stored and the decompressed bytes of one file through all its layers, and enforces the limits.
final class Expansion {
  let limits: InputLimits
  /// The first limit that was exceeded; nothing more is read from the file.
  private(set) var excess: ReadingError?

  private let name: String
  private var storedLength = 0
  private var expandedLength = 0
  private var zeroLength = 0

  init(of name: String, limits: InputLimits) {
    self.name = name
    self.limits = limits
  }

  /// Whether the bytes so far have expanded so much that the limit may be reached.
  var isSuspicious: Bool { expandedLength + zeroLength > limits.expansionRatio / 4 * storedLength }

  /// Wraps the stream of the stored bytes, so that they are counted.
  func counting(_ stored: any ByteStream) -> any ByteStream { CountedStream(stored, self) }

  /// Counts decompressed bytes.
  ///
  /// - Parameter staysInMemory: whether the decoder keeps them, so that even zeros have a cost.
  func add(_ bytes: UnsafeRawBufferPointer, staysInMemory: Bool = false) throws(ReadingError) {
    if !staysInMemory, zeroLength < limits.zeroAllowance, Platform.isAllZero(bytes) {
      zeroLength += bytes.count
      return
    }
    expandedLength += bytes.count
    guard expandedLength > limits.expansionAllowance + limits.expansionRatio * storedLength else { return }
    throw exceed(
      found: "data that expands more than \(limits.expansionRatio)-fold",
      expected: "a compressed log; if you trust the file, decompress it first")
  }

  /// Records that a limit is exceeded, and returns the error.
  func exceed(found: String, expected: String) -> ReadingError {
    let error = excess ?? ReadingError(file: name, kind: .malformed(found: found, expected: expected))
    excess = error
    return error
  }

  /// Throws if a layer at this depth, counted from 1, is too deep.
  func requireAllowed(depth: Int) throws(ReadingError) {
    guard depth > limits.nesting else { return }
    throw exceed(
      found: "more than \(limits.nesting) nested archives and compressions",
      expected: "at most \(limits.nesting); unpack the outer ones first")
  }

  private final class CountedStream: ByteStream {
    private let upstream: any ByteStream
    private let expansion: Expansion

    init(_ upstream: any ByteStream, _ expansion: Expansion) {
      self.upstream = upstream
      self.expansion = expansion
    }

    func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
      let count = try upstream.read(into: output)
      expansion.storedLength += count
      return count
    }
  }
}
