/// Finds the first of a set of fixed texts in a line or in a block of lines.
///
/// The shortest keyword sets the stride of a `KeywordSearch`, so the few short ones are searched separately, 64 bytes at a time.
struct BlockSearch: Sendable {
  private static var stepLength: Int { 64 }
  /// With more short keywords, a search with a short stride is faster.
  private static let shortCountMaximum = 8

  private let long: KeywordSearch
  private let short: [[UInt8]]

  /// - Parameter sample: text like that which will be searched. It makes the search faster, and never changes its result.
  init(_ keywords: [ArraySlice<UInt8>], sample: KeywordSearch.Sample? = nil) {
    func isShort(_ keyword: ArraySlice<UInt8>) -> Bool { keyword.count < KeywordSearch.fullStrideLength }
    var short: [[UInt8]] = []
    for word in keywords.filter(isShort).sorted(by: { $0.count < $1.count })
    where !short.contains(where: { word.span.contains(phrase: $0) }) {
      short.append(Array(word))
    }
    let isSplit = short.count <= Self.shortCountMaximum
    self.short = isSplit ? short : []
    long = KeywordSearch(isSplit ? keywords.filter { !isShort($0) } : keywords, sample: sample)
  }

  /// An offset within a keyword, before which no line has one; nil if the text has none.
  func firstHit(in text: Span<UInt8>) -> Int? {
    var first = long.firstHit(in: text)
    for word in short {
      first = Self.offset(of: word.span, in: text.extracting(first: first ?? text.count)) ?? first
    }
    return first
  }

  /// Compares the word only where its first and last bytes match.
  private static func offset(of word: Span<UInt8>, in text: Span<UInt8>) -> Int? {
    let reach = word.count - 1
    let (first, last, limit) = (word[0], word[reach], text.count - reach)
    var start = 0
    while start < limit {
      let end = min(start &+ stepLength, limit)
      var hits: UInt8 = end < stepLength ? 1 : 0
      if hits == 0 {
        // The compiler turns this loop into vector instructions. The last step overlaps the one before it.
        let from = end &- stepLength
        for i in 0..<stepLength {
          hits |=
            (text[unchecked: from &+ i] == first ? 1 : 0)
            & (text[unchecked: from &+ reach &+ i] == last ? 1 : 0)
        }
      }
      if hits != 0 {
        for i in start..<end where text[unchecked: i] == first && text[unchecked: i &+ reach] == last {
          if Platform.bytes(text.extracting(i...), beginWith: word) { return i }
        }
      }
      start = end
    }
    return nil
  }
}
