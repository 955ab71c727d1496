import TraceFormat

/// Sorted numbers, such as places or times, among which each line of a file is looked up.
///
/// A line is usually close to the one before it, so a search begins where the previous one ended.
struct SortedKeys {
  private let keys: [Int64]
  /// The index of the first key that is not less than the latest value.
  private var next = 0

  /// - Parameter keys: in ascending order.
  init(_ keys: [Int64]) { self.keys = keys }

  /// Whether a value is neither before the first key nor after the last.
  func spans(_ value: Int64) -> Bool { value >= keys.first ?? .max && value <= keys.last ?? .min }

  /// The index of the first key that equals a value.
  mutating func index(of value: Int64) -> Int? { distance(toNextFrom: value) == 0 ? next : nil }

  /// The distance to the nearest key on either side; the maximum if there is none.
  mutating func distance(from value: Int64) -> UInt64 {
    min(distance(toNextFrom: value), next > 0 ? UInt64(bitPattern: value &- keys[next - 1]) : .max)
  }

  mutating func distance(toNextFrom value: Int64) -> UInt64 {
    if next < keys.count, keys[next] < value { next += 1 }
    if next < keys.count && keys[next] < value || next > 0 && keys[next - 1] >= value {
      next = keys.partitioningIndex { $0 >= value }
    }
    return next < keys.count ? UInt64(bitPattern: keys[next] &- value) : .max
  }
}
