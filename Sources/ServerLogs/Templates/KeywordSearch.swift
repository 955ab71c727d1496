/// Finds any of a set of fixed texts in one pass over a line.
///
/// Each keyword is filed under four of its bytes. A window of four bytes rolls over the line, and a keyword is compared only where
/// the window's hash is in the table. The cost per byte does not depend on the number of keywords.
struct KeywordSearch: Sendable {
  /// The length of the window, and so of the shortest keyword.
  static let lengthMinimum = 4

  private struct Entry: BitwiseCopyable {
    /// The keyword's place in `bytes`.
    var start: Int
    var count: Int
    /// The number of the keyword's bytes up to the end of its window.
    var lead: Int
    var window: UInt32
    /// The number of the next entry with the same hash, plus one; 0 at the end of the chain.
    var next: UInt32
  }

  private static var hashBits: UInt32 { 13 }

  private var bytes: [UInt8] = []
  private var entries: [Entry] = []
  private var chains = [UInt32](repeating: 0, count: 1 << hashBits)

  /// Adds a keyword of at least `lengthMinimum` bytes; keywords are numbered from 0 in the order of the calls.
  mutating func add(_ keyword: some Collection<UInt8>) {
    let start = bytes.count
    bytes.append(contentsOf: keyword)
    precondition(bytes.count - start >= Self.lengthMinimum, "a keyword fills the window")
    let (window, end) = bytes.withUnsafeBufferPointer { Self.rarestWindow(in: $0, from: start) }
    let slot = Self.slot(of: window)
    entries.append(
      Entry(start: start, count: bytes.count - start, lead: end - start, window: window, next: chains[slot]))
    chains[slot] = UInt32(entries.count)
  }

  /// Whether any keyword occurs in the text.
  func occurs(in text: Span<UInt8>) -> Bool { search(text) { _ in true } }

  /// Passes the number of each keyword that occurs to a closure, until that returns true.
  ///
  /// - Returns: whether the closure ended the search.
  @discardableResult @inline(__always)
  func search(_ text: Span<UInt8>, until isEnough: (Int) -> Bool) -> Bool {
    text.withUnsafeBufferPointer { text in
      chains.withUnsafeBufferPointer { chains in
        guard let line = text.baseAddress, let chains = chains.baseAddress else { return false }
        let count = text.count
        var (window, end): (UInt32, Int) = (0, 0)
        while end < count {
          window = window &<< 8 | UInt32(line[end])
          end &+= 1
          var link = chains[Self.slot(of: window)]
          while link != 0 {
            let entry = entries[Int(link) - 1]
            if entry.window == window, has(entry, in: text, windowEnd: end), isEnough(Int(link) - 1) {
              return true
            }
            link = entry.next
          }
        }
        return false
      }
    }
  }

  private func has(_ entry: Entry, in text: UnsafeBufferPointer<UInt8>, windowEnd: Int) -> Bool {
    let start = windowEnd - entry.lead
    guard start >= 0, start + entry.count <= text.count else { return false }
    var i = 0
    while i < entry.count, text[start + i] == bytes[entry.start + i] { i += 1 }
    return i == entry.count
  }

  @inline(__always)
  private static func slot(of window: UInt32) -> Int { Int((window &* 0x9e37_79b1) &>> (32 &- hashBits)) }

  /// The window of a keyword that is least likely in other text, and where it ends.
  private static func rarestWindow(in bytes: UnsafeBufferPointer<UInt8>, from start: Int) -> (UInt32, Int) {
    var best: (window: UInt32, end: Int, rarity: Int) = (0, 0, -1)
    var (window, sum, i): (UInt32, Int, Int) = (0, 0, start)
    while i < bytes.count {
      window = window &<< 8 | UInt32(bytes[i])
      sum += rarity(of: bytes[i])
      if i - lengthMinimum >= start { sum -= rarity(of: bytes[i - lengthMinimum]) }
      i += 1
      if i - start >= lengthMinimum, sum > best.rarity { best = (window, i, sum) }
    }
    return (best.window, best.end)
  }

  private static func rarity(of byte: UInt8) -> Int {
    guard byte >= UInt8(ascii: "A") else { return 0 }
    guard byte >= UInt8(ascii: "a"), byte <= UInt8(ascii: "z") else { return 2 }
    // One bit for each letter of the alphabet; those of "acdeilnorst" are set.
    let frequentLetters: UInt32 = 0b1110_0110_1001_0001_1101
    return frequentLetters &>> UInt32(byte - UInt8(ascii: "a")) & 1 == 1 ? 1 : 3
  }
}

extension UInt8 {
  /// Whether a logger writes this byte as it is, also inside a JSON string or a quoted value.
  var isNeverEscaped: Bool {
    guard self >= 0x20, self < 0x7f else { return false }
    return self != UInt8(ascii: "\"") && self != UInt8(ascii: "\\") && self != UInt8(ascii: "'")
      && self != UInt8(ascii: "<") && self != UInt8(ascii: ">") && self != UInt8(ascii: "&")
      && self != UInt8(ascii: "=") && self != UInt8(ascii: "/")
  }
}

extension Template {
  /// The longest text that every matching line contains, however its logger escapes it; nil if that is too short to search for.
  var keyword: ArraySlice<UInt8>? {
    var longest = 0..<0
    for part in parts where !part.isHole {
      var start = Int(part.start)
      for i in Int(part.start)..<Int(part.end) {
        if !literals[i].isNeverEscaped { start = i + 1 }
        if i + 1 - start > longest.count { longest = start..<i + 1 }
      }
    }
    return longest.count >= KeywordSearch.lengthMinimum ? literals[longest] : nil
  }
}
