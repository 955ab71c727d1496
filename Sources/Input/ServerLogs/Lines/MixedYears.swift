import LoggedErrors
import TraceEvents

/// Keeps the times of a file continuous if only some of its lines have a year, as when a program and its library log differently.
///
/// The file's first timestamp decides whether all have a year.
struct MixedYears {
  private static let day: Int64 = 86_400_000_000_000
  /// Times without a year are dated in or next to 2000.
  private static let yearless = start(ofMonth: 1, 1999)..<start(ofMonth: 1, 2002)

  /// The file's first time, in nanoseconds since 1970.
  private(set) var first: Int64?

  /// Moves a time into the year nearest to the first time, if only one of the two was logged with a year.
  mutating func aligned(_ time: Int64) -> Int64 {
    let first = first ?? time
    self.first = first
    // A time of day without a date is dated in 1970.
    guard Self.yearless.contains(time) != Self.yearless.contains(first),
      min(time, first) >= Self.yearless.lowerBound, max(time, first) < Self.start(ofMonth: 1, 2200)
    else { return time }
    let own = Self.year(of: time)
    let wanted = Self.year(of: first)
    // Measuring from 1 March keeps the day of the month when only one of the years is a leap year.
    let month = time < Self.start(ofMonth: 3, own) ? 1 : 3
    let candidates = (wanted - 1...wanted + 1).map {
      time - Self.start(ofMonth: month, own) + Self.start(ofMonth: month, $0)
    }
    return candidates.min { abs($0 - first) < abs($1 - first) } ?? time
  }

  private static func start(ofMonth month: Int, _ year: Int) -> Int64 {
    Int64(CivilDate.daysSince1970(year: year, month: month, day: 1)) * day
  }

  private static func year(of time: Int64) -> Int {
    let estimate = 1970 + Int(time / (365 * day))
    return time < start(ofMonth: 1, estimate) ? estimate - 1 : estimate
  }
}

extension FileErrors {
  /// Moves the lines without a year and those with one into the same year, as a journal's prefix and a program's own differ.
  ///
  /// - Parameter time: the file's first time if it has events; otherwise a line with a year decides.
  mutating func alignYears(with time: Int64?) {
    let own = ([first, last] + groups.map(\.last)).compactMap { $0?.time?.nanoseconds }
    guard let reference = time ?? own.max() else { return }
    var years = MixedYears()
    _ = years.aligned(reference)
    func align(_ line: inout ErrorGroup.Line) {
      line.time = line.time.map { WallTime(nanoseconds: years.aligned($0.nanoseconds)) }
      if line.position.time != nil { line.position.time = line.time }
    }
    for i in groups.indices {
      for j in groups[i].bursts.indices {
        align(&groups[i].bursts[j].first)
        align(&groups[i].bursts[j].last)
      }
    }
    for end in [\FileErrors.first, \.last] {
      guard var line = self[keyPath: end] else { continue }
      align(&line)
      self[keyPath: end] = line
    }
  }
}
