/// The page's times: microseconds from the midnight before a run's first event, which JavaScript holds exactly.
struct ViewerClock {
  private static let microsecondsPerDay: Int64 = 86_400_000_000

  private let origin: Int64

  /// - Parameter first: the time of the first event, in nanoseconds.
  init(first: Int64?) { origin = Self.day(of: (first ?? 0) / 1000) * Self.microsecondsPerDay }

  func time(_ nanoseconds: Int64) -> Int64 { nanoseconds / 1000 - origin }

  /// The number of whole days in a time in microseconds, rounded down also for negative times.
  static func day(of time: Int64) -> Int64 {
    time / microsecondsPerDay - (time % microsecondsPerDay < 0 ? 1 : 0)
  }
}
