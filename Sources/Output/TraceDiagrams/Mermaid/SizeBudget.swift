/// Fits blocks of text into a length: all required blocks, and as many others from both ends as fit.
struct SizeBudget {
  /// In bytes of UTF-8.
  let limit: Int

  /// The indices of the blocks that fit.
  func fit(_ blocks: [(text: String, isKept: Bool)]) -> [Int] {
    var isKept = blocks.map(\.isKept)
    var room = limit - blocks.filter(\.isKept).reduce(0) { $0 + $1.text.utf8.count }
    for i in Self.fromBothEnds(blocks.count) where !isKept[i] {
      room -= blocks[i].text.utf8.count
      if room < 0 { break }
      isKept[i] = true
    }
    return blocks.indices.filter { isKept[$0] }
  }

  /// First, last, second, last but one, and so on.
  private static func fromBothEnds(_ count: Int) -> [Int] {
    (0..<count).map { $0.isMultiple(of: 2) ? $0 / 2 : count - 1 - $0 / 2 }
  }
}
