extension Array {
  /// Appends an element, and grows by one place instead of doubling while there are fewer than `limit`.
  ///
  /// This is for the short arrays of which a fleet has one for each group or replica, where unused places add up.
  @inlinable
  package mutating func appendSparingly(_ element: consuming Element, upTo limit: Int = 8) {
    if count < limit { reserveCapacity(count + 1) }
    append(element)
  }
}
