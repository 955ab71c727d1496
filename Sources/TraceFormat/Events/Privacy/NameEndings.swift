/// A table of the endings of field names, which match in any case and with any punctuation between their letters.
///
/// So `apikey` is an ending of `X-Api-Key` and of `API key`.
struct NameEndings<Meaning: Sendable>: Sendable {
  private var entries: [(letters: Range<Int>, meaning: Meaning)] = []
  /// The letters of all endings, each from its last to its first.
  private var letters: [UInt8] = []
  private var lastLetters = BytePairs()

  /// - Parameter table: endings of two or more lowercase letters, separated by spaces, and what they mean.
  init(_ table: [(String, Meaning)]) {
    for (endings, meaning) in table {
      for ending in endings.utf8.split(separator: UInt8(ascii: " ")) {
        let start = letters.count
        letters += ending.reversed()
        entries.append((start..<letters.count, meaning))
        lastLetters.insert(letters[start], letters[start + 1])
      }
    }
  }

  /// The meaning of the first ending in the table whose last letter is at an offset.
  @inline(__always)
  func meaning(endingAt last: Int, in text: ScannedText) -> Meaning? {
    let last = Self.letter(at: last, in: text)
    guard lastLetters.mayContain(text[last], text[Self.letter(at: last - 1, in: text)]) else { return nil }
    return search(from: last, in: text)
  }

  private func search(from last: Int, in text: ScannedText) -> Meaning? {
    let final = text[last].lowercased
    entries: for entry in entries where letters[entry.letters.lowerBound] == final {
      var offset = last
      for i in entry.letters.dropFirst() {
        offset = Self.letter(at: offset - 1, in: text)
        guard text[offset].lowercased == letters[i] else { continue entries }
      }
      return entry.meaning
    }
    return nil
  }

  /// The offset, or the one before it if it holds a mark that joins words.
  @inline(__always)
  private static func letter(at offset: Int, in text: ScannedText) -> Int {
    text.has(oneOf: "_-. ", at: offset) ? offset - 1 : offset
  }
}

extension NameEndings<Void> {
  init(_ endings: String) { self.init([(endings, ())]) }

  @inline(__always)
  func hasOne(endingAt last: Int, in text: ScannedText) -> Bool {
    meaning(endingAt: last, in: text) != nil
  }
}
