package import RaftTraceChecker

extension ShownNumber where Value: CustomStringConvertible {
  /// The number or its bound; nil if it is unknown, or if the bound is 0 and so says nothing.
  package var informative: Value? { value ?? lowerBound.flatMap { $0.description == "0" ? nil : $0 } }

  /// The number, or "≥3" for a bound.
  package var text: String? { informative.map { (isExact ? "" : "≥") + $0.description } }
}
