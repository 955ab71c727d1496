/// A set of secret values that can be searched for in a text.
///
/// A distinctive value, such as `Hunter2x9`, is secret wherever it appears. An ordinary word or a number means other
/// things elsewhere, so it is searched for only in commands.
struct SecretDigests {
  /// What a digest stands for; all share one set, and so one limit on memory.
  private enum Kind: UInt8 {
    case distinctive, ordinary
    /// The first and the last bytes of a distinctive value.
    case start, end
  }

  private var digests = DigestSet()
  /// By the hash of a start or an end, a length that no distinctive value with it exceeds; empty if there is no such value.
  private var lengthLimits: [UInt16] = []
  private var starts = BytePairs()
  private var ordinaryLengthMaximum = 0

  /// The number of bytes by which a value is looked up, which is the length of the shortest distinctive one.
  private static let keyLength = 6
  private static let lengths = 3...1024
  /// A value of this length is secret even within a longer word.
  private static let unmistakableLength = 8
  private static let lengthLimitCount = 1 << 14

  var isEmpty: Bool { digests.isEmpty }

  mutating func insert(_ value: [UInt8]) {
    guard Self.lengths.contains(value.count) else { return }
    guard value.count >= Self.keyLength, RandomText(value[...]).isDistinctive else {
      digests.insert(Self.digest(PayloadHash(of: value.span), as: .ordinary))
      ordinaryLengthMaximum = max(ordinaryLengthMaximum, value.count)
      return
    }
    digests.insert(Self.digest(PayloadHash(of: value.span), as: .distinctive))
    let text = ScannedText(value)
    insert(Self.key(.start, at: 0, in: text), length: value.count)
    insert(Self.key(.end, at: value.count - Self.keyLength, in: text), length: value.count)
    starts.insert(value[0], value[1])
  }

  private mutating func insert(_ key: PayloadHash, length: Int) {
    if lengthLimits.isEmpty { lengthLimits = Array(repeating: 0, count: Self.lengthLimitCount) }
    digests.insert(key)
    lengthLimits[Self.slot(of: key)] = max(lengthLimits[Self.slot(of: key)], UInt16(length))
  }

  /// Nil unless a distinctive value has this start or end.
  private func lengthLimit(of key: PayloadHash) -> Int? {
    let limit = Int(lengthLimits[Self.slot(of: key)])
    return limit > 0 && digests.contains(key) ? limit : nil
  }

  /// The distinctive values in a text, and what is left of them where the text was shortened.
  func ranges(in text: ScannedText) -> [Range<Int>] {
    guard !lengthLimits.isEmpty else { return [] }
    var ranges: [Range<Int>] = []
    for offset in 0..<text.count {
      if let rest = rest(afterEllipsisAt: offset, in: text) { ranges.append(rest) }
      guard starts.mayContain(text[offset], text[offset + 1]),
        let length = lengthLimit(of: Self.key(.start, at: offset, in: text))
      else { continue }
      let window = offset..<min(offset + length, text.count)
      let whole = longest(.distinctive, atStartOf: window, in: text) {
        $0.count >= Self.unmistakableLength || Self.isWhole($0, in: text)
      }
      if let found = whole ?? beginning(of: window, in: text) { ranges.append(found) }
    }
    return ranges
  }

  /// The ordinary values in a command that is one of them, or that names a secret.
  func ordinaryRanges(in command: ScannedText) -> [Range<Int>] {
    guard ordinaryLengthMaximum > 0 else { return [] }
    let content = Self.unquoted(command.bytes)
    let isValue = digests.contains(Self.digest(PayloadHash(of: content.span), as: .ordinary))
    guard isValue || SecretNames.endOfFirst(in: command, from: 0) != nil else { return [] }
    return (0..<command.count).filter { !command[$0 - 1].isAlphanumeric }.compactMap { start in
      let window = start..<min(start + ordinaryLengthMaximum, command.count)
      return longest(.ordinary, atStartOf: window, in: command) { Self.isWhole($0, in: command) }
    }
  }

  /// A value without the quotation marks at its ends, which cannot be told from those around it.
  static func unquoted(_ value: [UInt8]) -> [UInt8] {
    var content = value.drop { $0.isOne(of: "\"'") }
    while content.last?.isOne(of: "\"'") == true { content.removeLast() }
    return Array(content)
  }

  private func longest(
    _ kind: Kind, atStartOf window: Range<Int>, in text: ScannedText,
    where isAccepted: (Range<Int>) -> Bool
  ) -> Range<Int>? {
    var digest = PayloadHash.ofEmptyText
    var longest: Range<Int>?
    for offset in window {
      digest = digest.appending(byte: text[offset])
      let range = window.lowerBound..<offset + 1
      if isAccepted(range), digests.contains(Self.digest(digest, as: kind)) { longest = range }
    }
    return longest
  }

  private static func isWhole(_ range: Range<Int>, in text: ScannedText) -> Bool {
    !text[range.lowerBound - 1].isAlphanumeric && !text[range.upperBound].isAlphanumeric
  }

  /// The start of a value that an ellipsis cuts off.
  private func beginning(of window: Range<Int>, in text: ScannedText) -> Range<Int>? {
    let end = text.end(from: window.lowerBound) {
      $0 < window.upperBound && text[$0] > UInt8(ascii: " ") && Self.endOfEllipsis(at: $0, in: text) == nil
    }
    return Self.endOfEllipsis(at: end, in: text) == nil ? nil : window.lowerBound..<end
  }

  /// The end of a value whose start an ellipsis replaces.
  private func rest(afterEllipsisAt offset: Int, in text: ScannedText) -> Range<Int>? {
    guard let start = Self.endOfEllipsis(at: offset, in: text) else { return nil }
    let limit = text.end(from: start) { $0 < start + 128 && text[$0] > UInt8(ascii: " ") }
    let end = stride(from: limit, through: start + Self.keyLength, by: -1).first { end in
      let length = lengthLimit(of: Self.key(.end, at: end - Self.keyLength, in: text)) ?? 0
      return length > end - start
    }
    return end.map { start..<$0 }
  }

  @inline(__always)
  private static func endOfEllipsis(at offset: Int, in text: ScannedText) -> Int? {
    // Both have three bytes.
    text.has("…", at: offset) || text.has("...", at: offset) ? offset + 3 : nil
  }

  private static func key(_ kind: Kind, at start: Int, in text: ScannedText) -> PayloadHash {
    var key: UInt64 = 0
    for offset in start..<start + keyLength { key = key << 8 | UInt64(text[offset]) }
    return digest(PayloadHash(key.mixed), as: kind)
  }

  private static func digest(_ digest: PayloadHash, as kind: Kind) -> PayloadHash {
    digest.appending(byte: kind.rawValue)
  }

  private static func slot(of key: PayloadHash) -> Int { Int(key.rawValue % UInt64(lengthLimitCount)) }
}
