/// Passes that remove single elements, or pairs of elements from a short sequence.
package enum OneByOne {
  /// - Returns: true if no single element of the result can be removed; false if the reduction was stopped.
  @discardableResult
  package static func reduce<Problem>(_ reduction: inout Reduction<Problem>) -> Bool {
    while reduction.sweep(chunksOf: 1) {}
    return !reduction.isStopped
  }

  /// The maximum length at which pairs are tried, because their number is quadratic.
  static let pairedCountMaximum = 40

  /// Tries to remove each pair, and stops at the first success, after which single removals may work again.
  ///
  /// - Returns: whether two could be left out.
  @discardableResult
  package static func removePair<Problem>(_ reduction: inout Reduction<Problem>) -> Bool {
    let count = reduction.current.count
    guard count <= pairedCountMaximum else { return false }
    for second in (0..<count).reversed() {
      for first in (0..<second).reversed() where !reduction.isStopped {
        if reduction.remove({ $0 == first || $0 == second }) { return true }
      }
    }
    return false
  }
}
