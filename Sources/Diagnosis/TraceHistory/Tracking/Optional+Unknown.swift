extension Optional where Wrapped: Equatable {
  /// Whether a value that the lines may not show agrees with another one; nil is unknown, and agrees with any.
  @inline(__always)
  func mayEqual(_ other: Wrapped?) -> Bool { self == nil || self == other }
}
