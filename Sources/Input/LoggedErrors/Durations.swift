import TraceEvents

/// A histogram of durations, with eight buckets for each power of two nanoseconds.
package struct Durations: Sendable {
  private static let parts = 8

  package private(set) var count = 0
  package private(set) var maximum = Duration.zero
  private var buckets: [Int] = []

  package init() {}

  package mutating func add(_ duration: Duration) {
    guard duration >= .zero else { return }
    count += 1
    maximum = max(maximum, duration)
    let bucket = Self.bucket(of: duration.nanoseconds)
    if buckets.count <= bucket { buckets += Array(repeating: 0, count: bucket + 1 - buckets.count) }
    buckets[bucket] += 1
  }

  package mutating func add(_ other: Durations) {
    count += other.count
    maximum = max(maximum, other.maximum)
    if buckets.count < other.buckets.count {
      buckets += Array(repeating: 0, count: other.buckets.count - buckets.count)
    }
    for (bucket, number) in other.buckets.enumerated() { buckets[bucket] += number }
  }

  /// The quantile for a fraction from 0 to 1, overestimated by at most an eighth; 0 without durations.
  package func quantile(_ part: Double) -> Duration {
    var rest = Int((Double(count) * part).rounded(.up))
    for (bucket, number) in buckets.enumerated() {
      rest -= number
      if rest <= 0 { return min(.nanoseconds(Self.end(of: bucket)), maximum) }
    }
    return maximum
  }

  /// Durations below 8 have a bucket each; others are filed by their highest set bit and the next three.
  private static func bucket(of duration: Int64) -> Int {
    guard duration >= Int64(parts) else { return Int(duration) }
    let exponent = 63 - duration.leadingZeroBitCount
    return (exponent - 2) * parts + Int((duration >> Int64(exponent - 3)) & 7)
  }

  private static func end(of bucket: Int) -> Int64 {
    guard bucket >= parts else { return Int64(bucket) }
    let exponent = bucket / parts + 2
    let step = Int64(1) << Int64(exponent - 3)
    return (Int64(8 + bucket % parts) * step) &+ (step - 1)
  }
}
