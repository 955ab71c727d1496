import TraceEvents

extension Observed where Value: Equatable {
  /// Whether both values are known and unequal; a value that one side does not show is no difference.
  func differs(from other: Observed) -> Bool { isKnown && other.isKnown && self != other }
}
