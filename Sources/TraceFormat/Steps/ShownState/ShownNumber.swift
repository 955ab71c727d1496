/// A term or an index as far as a trace shows it: exactly, as a lower bound, or not at all.
package enum ShownNumber<Value: Hashable & Comparable & Sendable & BitwiseCopyable>: Hashable, Sendable,
  BitwiseCopyable
{
  case unknown
  /// The number had this value, and may have risen since.
  case atLeast(Value)
  case exactly(Value)

  /// The number, if it is known exactly.
  @inline(__always)
  package var value: Value? {
    if case .exactly(let value) = self { value } else { nil }
  }

  /// The number, or the least value that it can have.
  @inline(__always)
  package var lowerBound: Value? {
    switch self {
    case .unknown: nil
    case .atLeast(let value), .exactly(let value): value
    }
  }

  package var isExact: Bool { value != nil }

  /// The exact value; a bound counts as unknown.
  package var exact: Observed<Value> { Observed(value) }

  /// What is still known after the number may have risen.
  @inline(__always)
  package var asBound: Self {
    if case .exactly(let value) = self { .atLeast(value) } else { self }
  }

  /// Whether both can describe the same number.
  package func agrees(with other: Self) -> Bool {
    guard let own = lowerBound, let others = other.lowerBound else { return true }
    return own == others || (own < others ? !isExact : !other.isExact)
  }

  /// Whether the number is known to differ from an earlier value or bound.
  package func showsNews(since earlier: Self) -> Bool {
    guard let now = lowerBound else { return false }
    guard let then = earlier.lowerBound else { return true }
    return isExact ? now != then : now > then
  }

  /// Notes that the number has reached a value.
  mutating func reach(_ value: Value) {
    if lowerBound.map({ $0 < value }) ?? true { self = .atLeast(value) }
  }
}
