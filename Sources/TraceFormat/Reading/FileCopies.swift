/// Finds files that are copies of others, as a browser or a mail program makes them: `n1 (1).log`.
///
/// Content is compared after decompression. A file is read beyond its start only if another one starts alike.
struct FileCopies {
  private static let startLength = 16 << 10

  /// By the hash of the first block, the first file that has it; nil once that file is in `pathsByContent`.
  private var pathsByStart: [Int: String?] = [:]
  private var pathsByContent: [Int: [String]] = [:]

  /// The earlier file with the same content; nil if there is none, or if the file is empty or damaged.
  mutating func original(of path: String) -> String? {
    guard let start = Self.hash(of: path, isWhole: false) else { return nil }
    guard let earlier = pathsByStart[start] else {
      pathsByStart[start] = path
      return nil
    }
    if let earlier {
      pathsByStart[start] = .some(nil)
      if let content = Self.hash(of: earlier, isWhole: true) {
        pathsByContent[content, default: []].append(earlier)
      }
    }
    guard let content = Self.hash(of: path, isWhole: true) else { return nil }
    if let known = pathsByContent[content]?.first(where: { Self.areEqual($0, path) }) { return known }
    pathsByContent[content, default: []].append(path)
    return nil
  }

  /// Whether two equal files may be the logs of two quiet servers that started in the same second.
  ///
  /// Such a log is short, has no line about Raft's state, and has whole seconds only; or it has no times at all. A copy keeps the name of its original.
  static func mayBeEqualByChance(_ path: String, _ other: String) -> Bool {
    func stem(_ path: String) -> Substring { RotatedName(path).log.dropLast(".log".count) }
    guard !path.hasPrefix(stem(other)), !other.hasPrefix(stem(path)),
      let source = try? ByteSource(path: path),
      let text = nextBlock(of: source), text.count < startLength
    else { return false }
    return LogGuess.isQuiet(text) || LogGuess.mayBeOfTwoServers(text, path, other)
      || EmptyJournal.matches(text)
  }

  private static func hash(of path: String, isWhole: Bool) -> Int? {
    guard let source = try? ByteSource(path: path), !source.prefix(1).isEmpty else { return nil }
    var hasher = Hasher()
    repeat {
      guard let block = nextBlock(of: source) else { return nil }
      if block.isEmpty { break }
      block.withUnsafeBytes { hasher.combine(bytes: $0) }
    } while isWhole
    return hasher.finalize()
  }

  private static func areEqual(_ a: String, _ b: String) -> Bool {
    guard let first = try? ByteSource(path: a), let second = try? ByteSource(path: b) else { return false }
    while let block = nextBlock(of: first), let other = nextBlock(of: second), block == other {
      if block.isEmpty { return true }
    }
    return false
  }

  /// The next `startLength` bytes, or fewer at the end; nil after an error.
  private static func nextBlock(of source: ByteSource) -> [UInt8]? {
    var block = [UInt8](repeating: 0, count: startLength)
    var length = 0
    while length < block.count {
      guard let count = try? source.read(into: &block, from: length) else { return nil }
      if count == 0 { break }
      length += count
    }
    return Array(block[..<length])
  }
}
