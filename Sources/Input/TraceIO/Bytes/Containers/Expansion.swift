/// Counts the stored and the decompressed bytes of one file through all its layers, and enforces the limits.
final class Expansion {
  let limits: InputLimits
  /// The first limit that was exceeded; nothing more is read from the file.
  private(set) var excess: ReadingError?

  /// Opens the stored bytes a second time; nil for a pipe.
  var reopen: (() -> (any ByteStream)?)?

  private let name: String
  /// The expanded length at which `searchAhead` next checks for a decompression bomb.
  private var nextSearch = 2 << 20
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
  func counting(_ stored: any ByteStream) -> any ByteStream {
    ClosureStream { [self] (output) throws(ReadingError) in
      let count = try stored.read(into: output)
      storedLength += count
      return count
    }
  }

  /// Counts decompressed bytes.
  ///
  /// - Parameter staysInMemory: whether the decoder keeps them, so that even zeros have a cost.
  func add(_ bytes: UnsafeRawBufferPointer, staysInMemory: Bool = false) throws(ReadingError) {
    if !staysInMemory, zeroLength < limits.zeroAllowance, Platform.isAllZero(bytes) {
      zeroLength += bytes.count
      return
    }
    let cost = cost(of: bytes)
    expandedLength += cost
    // Tiny lines and a high ratio are the two signs of a bomb.
    if expandedLength > nextSearch, cost > 4 * bytes.count || isSuspicious { try searchAhead() }
    guard expandedLength > limits.expansionAllowance + limits.expansionRatio * storedLength else { return }
    throw exceed(
      found: "data that expands more than \(limits.expansionRatio)-fold"
        + (cost > bytes.count ? " if each line counts as \(limits.lineCost) bytes" : ""),
      expected: "a compressed log; if you trust the file, decompress it first")
  }

  /// Decompresses the file a second time, without a reader of lines, to learn early whether it exceeds the limit.
  private func searchAhead() throws(ReadingError) {
    nextSearch = 16 * expandedLength
    guard let stored = reopen?() else { return }
    do throws(ReadingError) {
      try ByteSource(stored: stored, name: name, limits: limits).requireBoundedExpansion(
        after: expandedLength)
    } catch {
      excess = excess ?? error
      throw error
    }
  }

  /// The length of some bytes, or more if they are tiny lines, because a reader spends time on each line however short it is.
  ///
  /// The lines are counted in a sample of each block, so that ordinary logs are not searched twice.
  private func cost(of bytes: UnsafeRawBufferPointer) -> Int {
    stride(from: 0, to: bytes.count, by: Self.blockLength).reduce(0) { cost, start in
      let length = min(Self.blockLength, bytes.count - start)
      let sample = bytes[start..<start + min(Self.sampleLength, length)]
      let lines = max(sample.count { $0 == 0x0a }, sample.count { $0 == 0x0d })
      return cost + max(length, lines * limits.lineCost * length / sample.count)
    }
  }

  private static let blockLength = 64 << 10
  private static let sampleLength = 256

  /// Records that a limit is exceeded, and returns the error.
  func exceed(found: String, expected: String) -> ReadingError {
    let error = excess ?? ReadingError(file: name, found: found, expected: expected)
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
}
