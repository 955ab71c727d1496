/// Removes chunks of halving size, and then single elements until none can be removed.
///
/// Zeller and Hildebrandt 2002. Their algorithm tests both chunks and their complements. This one tests only
/// complements, because one chunk of a run rarely reproduces the failure.
enum DeltaDebugging {
  static func reduce<Problem>(_ reduction: inout Reduction<Problem>) {
    var size = max(1, reduction.current.count / 2)
    while !reduction.isStopped {
      let hasShrunk = reduction.sweep(chunksOf: size)
      if size == 1, !hasShrunk { return }
      size = max(1, size / 2)
    }
  }
}
