extension RandomAccessCollection {
  /// The index of the first element that satisfies a predicate, found by binary search; `endIndex` if there is none.
  ///
  /// The predicate must hold for every element after one for which it holds. To bisect over numbers, call it on a range.
  @inlinable
  package func partitioningIndex(where holds: (Element) -> Bool) -> Index {
    var low = startIndex
    var count = count
    while count > 0 {
      let half = (count - 1) / 2
      let middle = index(low, offsetBy: half)
      if holds(self[middle]) {
        count = half
      } else {
        low = index(after: middle)
        count = count - half - 1
      }
    }
    return low
  }
}
