/// Removes chunks of decreasing size, with one pass over the sequence for each size.
///
/// This is counter-based delta debugging (Zhang, Xu, Tian, Cheng and Sun 2024, arXiv 2408.04735). Each failed removal makes it
/// more probable that the chunk's elements are needed, and the chunk size maximizes the expected number of removed elements.
/// A round tries each element once, so the number of the round replaces the paper's counters. Elements are not tried again
/// after the last round. This saves tests, but the result need not be 1-minimal.
enum CounterReduction {
  static func reduce<Problem>(_ reduction: inout Reduction<Problem>) {
    for size in chunkSizes(count: reduction.current.count) where !reduction.isStopped {
      reduction.sweep(chunksOf: size)
    }
  }

  /// The chunk size of each round; the last one is 1.
  ///
  /// If an element is needed with probability p, trying a chunk of size s removes s(1 − p)ˢ elements on average. That is largest
  /// for s = −1 / ln(1 − p). Such a removal succeeds with probability 1/e, so each failure divides p by 1 − 1/e.
  static func chunkSizes(count: Int) -> [Int] {
    var sizes: [Int] = []
    var probability = min(initialProbability, neededCount / Double(max(count, 1)))
    while probability < 1 {
      let size = max(1, Int(bestSize(probability)))
      if sizes.last != size { sizes.append(size) }
      probability /= 1 - 1 / 2.718_281_828_459_045
    }
    return sizes.last == 1 ? sizes : sizes + [1]
  }

  /// How likely an element of a short sequence is to be needed, before anything is known.
  private static let initialProbability = 0.1
  /// How many elements of a long sequence are likely to be needed.
  private static let neededCount = 16.0

  /// −1 / ln(1 − p) by its series 1/p − 1/2 − p/12 − p²/24 − …, which needs no library and is the same on every machine.
  private static func bestSize(_ p: Double) -> Double {
    1 / p - 0.5 - p / 12 - p * p / 24 - 19 * p * p * p / 720
  }
}
