/// The ways in which each value that clients found in a register can have come about.
///
/// Without appends, a value was written or was there from the start. With appends, it is such a value followed by pieces.
struct ValueOrigins {
  private struct Origin {
    /// The values from which appends lead to this one, from the shortest to the value itself.
    var bases: [PayloadHash]
    var pieces: Set<PayloadHash>
  }

  private var origins: [PayloadHash: Origin] = [:]

  /// - Parameter texts: the content of the values, for a register with appends.
  init(_ calls: [ClientCall], texts: [PayloadHash: [UInt8]]) {
    let pieces = Set(calls.compactMap(\.appended))
    guard !pieces.isEmpty else { return }
    let lengths = Set(pieces.compactMap { texts[$0]?.count }).sorted()
    for value in Set(calls.compactMap(\.found)) {
      origins[value] = Self.origin(of: texts[value] ?? [], pieces: pieces, lengths: lengths)
    }
  }

  /// The values from which zero or more appends lead to a value, shortest first.
  func bases(of value: PayloadHash) -> [PayloadHash] { origins[value]?.bases ?? [value] }

  /// The appended pieces that may be part of a value.
  func pieces(of value: PayloadHash) -> Set<PayloadHash> { origins[value]?.pieces ?? [] }

  /// Removes pieces from the end of a text in every possible way.
  private static func origin(of text: [UInt8], pieces: Set<PayloadHash>, lengths: [Int]) -> Origin {
    var origin = Origin(bases: [], pieces: [])
    var cuts: Set<Int> = [text.count]
    var pending = [text.count]
    while let end = pending.popLast() {
      for length in lengths where length <= end {
        let piece = PayloadHash(of: text.span.extracting(end - length..<end))
        guard pieces.contains(piece) else { continue }
        origin.pieces.insert(piece)
        if cuts.insert(end - length).inserted { pending.append(end - length) }
      }
    }
    var digest = PayloadHash.ofEmptyText
    var start = 0
    for cut in cuts.sorted() {
      digest = digest.appending(text.span.extracting(start..<cut))
      origin.bases.append(digest)
      start = cut
    }
    return origin
  }
}
