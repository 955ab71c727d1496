/// The judgements of some properties of a model, summed over many steps.
///
/// A property is identified by its position in `TransitionSystem.properties`.
public struct PropertyTally: Sendable {
  /// The properties to judge.
  public let chosen: [Int]
  /// For each property up to the last chosen one, the number of steps at which it held or was violated.
  public private(set) var decidedCounts: [Int]
  /// The violated properties, in the order of their first violations.
  public private(set) var violated: [Int] = []
  /// The chosen properties as a bit set.
  private let chosenWords: [UInt64]

  public init(of chosen: [Int]) {
    let count = chosen.max().map { $0 + 1 } ?? 0
    var words = [UInt64](repeating: 0, count: (count + 63) / 64)
    for property in chosen { words[property / 64] |= 1 << (property % 64) }
    self.chosen = chosen
    chosenWords = words
    decidedCounts = Array(repeating: 0, count: count)
  }

  /// Adds the judgement of one step by a chosen property.
  public mutating func record(_ judgement: Judgement, of property: Int) {
    Self.record(judgement, of: property, count: &decidedCounts[property], &violated)
  }

  /// Adds the judgements of one step by the chosen properties that are also in a bit set.
  ///
  /// - Parameter candidates: returns a word of the bit set, given its index.
  @inline(__always)
  mutating func record(among candidates: (Int) -> UInt64, judge: (Int) -> Judgement) {
    decidedCounts.withUnsafeMutableBufferPointer { counts in
      for word in chosenWords.indices {
        for bit in SetBits(candidates(word) & chosenWords[word]) {
          let property = word &* 64 &+ bit
          Self.record(judge(property), of: property, count: &counts[property], &violated)
        }
      }
    }
  }

  @inline(__always)
  private static func record(
    _ judgement: Judgement, of property: Int, count: inout Int, _ violated: inout [Int]
  ) {
    // Whether an invariant is concerned is hard to predict, so the count is updated without a branch.
    let increment = if case .notConcerned = judgement { 0 } else { 1 }
    count &+= increment
    if case .violated = judgement, !violated.contains(property) { violated.append(property) }
  }
}
