import TraceEvents

/// The private names and values that were seen so far, by their digests, so that they can be found in any text.
struct KnownTexts {
  /// Where a text is replaced; a short or ordinary word must be kept where it means something else.
  enum Scope: Comparable {
    /// Only as part of a path.
    case paths
    /// Also in quoted input.
    case quotations
    /// Also in the sentences of a report.
    case everywhere
  }

  enum Meaning {
    case word([UInt8], Scope)
    /// A command or a value, whose pseudonym is chosen when it is first shown.
    case value(PayloadHash)
    /// A printed entry, of which these parts are its command.
    case entry([CommandPart])
  }

  private var meanings: [PayloadHash: Meaning] = [:]
  /// The digests of the words by those of their lowercase forms, because host names ignore case.
  private var folded: [PayloadHash: PayloadHash] = [:]
  /// The length of the longest text that begins with each pair of bytes, in lower case.
  private var lengths: [UInt16: Int] = [:]
  private var starts = BytePairs()
  /// The number of changes so far.
  private(set) var revision = 0

  mutating func add(_ word: ArraySlice<UInt8>, pseudonym: [UInt8], scope: Scope) {
    guard word.count >= 2 else { return }
    let digest = PayloadHash(of: word.span)
    if case .word(_, let known) = meanings[digest], known >= scope { return }
    meanings[digest] = .word(pseudonym, scope)
    let lowercase = word.map(\.lowercased)
    folded[PayloadHash(of: lowercase.span)] = digest
    noteStart(word, length: word.count)
  }

  mutating func add(entry: [UInt8], parts: [CommandPart]) {
    let digest = PayloadHash(of: entry.span)
    guard entry.count >= 2 else { return }
    if case .entry = meanings[digest] { return }
    meanings[digest] = .entry(parts)
    noteStart(entry[...], length: entry.count)
  }

  /// Adds a value, given its start, a limit on its length and the digest of its whole text.
  mutating func add(value: PayloadHash, digest: PayloadHash, start: ArraySlice<UInt8>, length: Int) {
    guard start.count >= 2, meanings[digest] == nil else { return }
    meanings[digest] = .value(value)
    noteStart(start, length: length)
  }

  /// False if no known text begins at an offset.
  @inline(__always)
  func mayBegin(at start: Int, in text: ScannedText) -> Bool {
    starts.mayContain(text[start], text[start + 1])
  }

  /// The known texts that begin at an offset and end at a boundary, the longest first.
  func matches(at start: Int, in text: ScannedText, ignoresCase: Bool, isBoundary: (Int) -> Bool) -> [(
    end: Int, meaning: Meaning
  )] {
    guard let length = lengths[Self.key(text[start], text[start + 1])] else { return [] }
    var exact = PayloadHash.ofEmptyText
    var lowercase = PayloadHash.ofEmptyText
    var matches: [(end: Int, meaning: Meaning)] = []
    for offset in start..<min(start + length, text.count) {
      exact = exact.appending(byte: text[offset])
      lowercase = lowercase.appending(byte: text[offset].lowercased)
      guard isBoundary(offset + 1),
        let meaning = meanings[exact] ?? (ignoresCase ? folded[lowercase].flatMap { meanings[$0] } : nil)
      else { continue }
      matches.append((offset + 1, meaning))
    }
    return matches.reversed()
  }

  private mutating func noteStart(_ start: ArraySlice<UInt8>, length: Int) {
    let key = Self.key(start[start.startIndex], start[start.startIndex + 1])
    lengths[key] = max(lengths[key] ?? 0, length)
    starts.insert(start[start.startIndex], start[start.startIndex + 1])
    revision += 1
  }

  private static func key(_ first: UInt8, _ second: UInt8) -> UInt16 {
    UInt16(first.lowercased) << 8 | UInt16(second.lowercased)
  }
}
