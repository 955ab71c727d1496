// Comparisons with a value that the lines may not show, where nil means unknown.
// A method that begins with "may" is true for an unknown value, and one that begins with "isKnown" is false.

extension Optional where Wrapped: Equatable {
  @inline(__always)
  package func mayEqual(_ other: Wrapped?) -> Bool { self == nil || self == other }

  @inline(__always)
  package func isKnownToDiffer(from other: Wrapped?) -> Bool { !mayEqual(other) }

  /// Whether the two values are equal, or either is unknown.
  @inline(__always)
  package func agrees(with other: Wrapped?) -> Bool { other == nil || mayEqual(other) }
}

extension Optional where Wrapped: Comparable {
  @inline(__always)
  package func isKnownAbove(_ bound: Wrapped) -> Bool {
    guard let self else { return false }
    return self > bound
  }

  @inline(__always)
  package func isKnownBelow(_ bound: Wrapped) -> Bool {
    guard let self else { return false }
    return self < bound
  }

  @inline(__always)
  package func mayBeAtLeast(_ bound: Wrapped) -> Bool { !isKnownBelow(bound) }

  @inline(__always)
  package func mayBeAtMost(_ bound: Wrapped) -> Bool { !isKnownAbove(bound) }
}
