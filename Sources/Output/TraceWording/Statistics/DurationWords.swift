import RaftTraceChecker
import TraceFormat

/// Formats durations: `58 ms`, `1.05 s`, `3 min 20 s`.
package enum DurationWords {
  package static func text(_ duration: Duration) -> String { text(nanoseconds: duration.nanoseconds) }

  private static func text(nanoseconds: Int64) -> String {
    let sign = nanoseconds < 0 ? "-" : ""
    let size = nanoseconds.magnitude
    switch size {
    case ..<1_000: return "\(sign)\(size) ns"
    case ..<1_000_000: return "\(sign)\(size / 1_000) µs"
    case ..<1_000_000_000: return sign + decimal(size / 100_000, over: 10) + " ms"
    case ..<120_000_000_000: return sign + decimal(size / 10_000_000, over: 100) + " s"
    default:
      let seconds = size / 1_000_000_000
      let hours = seconds / 3600
      let minutes = seconds / 60 % 60
      return hours > 0 ? "\(sign)\(hours) h \(minutes) min" : "\(sign)\(minutes) min \(seconds % 60) s"
    }
  }

  /// The duration rounded up, for an upper bound.
  package static func text(atMost duration: Duration) -> String {
    let nanoseconds = duration.nanoseconds
    let step: Int64 =
      switch nanoseconds {
      case ..<1_000: 1
      case ..<1_000_000: 1_000
      case ..<1_000_000_000: 100_000
      case ..<120_000_000_000: 10_000_000
      case ..<3_600_000_000_000: 1_000_000_000
      default: 60_000_000_000
      }
    return text(
      nanoseconds: nanoseconds > 0 && nanoseconds < .max - step ? nanoseconds + step - 1 : nanoseconds)
  }

  /// A duration with two or three digits, for a diagram: `58 ms`, `1.7 s`, `3 min 20 s`, `2 d 3 h`.
  package static func rough(_ duration: Duration) -> String {
    let nanoseconds = duration.nanoseconds
    let day = Duration.day.nanoseconds
    guard nanoseconds >= 1_000_000, nanoseconds < .max - day else { return text(duration) }
    let step: Int64 =
      switch nanoseconds {
      case ..<1_000_000_000: 1_000_000
      case ..<120_000_000_000: 100_000_000
      case ..<3_600_000_000_000: 1_000_000_000
      case ..<(2 * day): 60_000_000_000
      default: day / 24
      }
    let rounded = nanoseconds / step * step
    return rounded < 2 * day
      ? text(nanoseconds: rounded) : "\(rounded / day) d \(rounded % day / (day / 24)) h"
  }

  /// Both bounds: `60 ms to 1.05 s`; nil if neither is known.
  static func text(_ bounds: DurationBounds) -> String? {
    switch (bounds.least, bounds.most) {
    // Both bounds are 0 if the timestamps of the two lines are equal, which measures nothing.
    case (.zero?, .zero?): nil
    case (let lower?, let upper?) where lower >= upper || text(lower) == text(upper):
      text(lower)
    case (.zero?, let upper?), (nil, let upper?): "at most \(text(atMost: upper))"
    case (let lower?, let upper?): "\(text(lower)) to \(text(atMost: upper))"
    case (.zero?, nil), (nil, nil): nil
    case (let lower?, nil): "at least \(text(lower))"
    }
  }

  /// The number divided by a power of ten, without trailing zeros.
  private static func decimal(_ number: UInt64, over scale: UInt64) -> String {
    // Adding the scale and dropping the first digit keeps the leading zeros.
    var fraction = String(scale + number % scale).dropFirst()
    while fraction.last == "0" { fraction.removeLast() }
    return "\(number / scale)" + (fraction.isEmpty ? "" : ".\(fraction)")
  }

  /// A duration in one unit, rounded to the nearest: `about 6 s`, `about 25 min`.
  package static func about(_ duration: Duration) -> String { "about \(whole(duration, isNearest: true))" }

  /// A duration in the largest unit of which it has two, rounded down unless `isNearest`.
  package static func whole(_ duration: Duration, isNearest: Bool = false) -> String {
    let units: [(length: Duration, name: String)] = [
      (.day, "days"), (.seconds(3600), "h"), (.seconds(60), "min"), (.seconds(1), "s"),
    ]
    guard let unit = units.first(where: { duration >= $0.length * 2 }) else { return rough(duration) }
    let halves = duration.nanoseconds / (unit.length / 2).nanoseconds
    return "\((halves + (isNearest ? 1 : 0)) / 2) \(unit.name)"
  }
}
