/// Places the lines of one input on one time axis.
///
/// A file may mix stamps that cannot be compared, such as a header with a year and lines without one. The clock reads only the
/// most frequent kind. Its times keep rising across New Year and midnight if the stamps lack the year or the date.
package struct LineClock {
  private struct Kind: Hashable {
    var hasDate: Bool
    var hasYear: Bool
    var hasZone: Bool

    init(_ stamp: Timestamp) {
      hasDate = stamp.hasDate
      hasYear = stamp.hasYear
      hasZone = stamp.hasZone
    }
  }

  /// The number of lines with a time from which the kind is chosen.
  private static let sampleCount = 200

  /// The kind of the program's own stamps; nil if the collector's times are used.
  private let kind: Kind?
  private var latest: (stamp: Timestamp, time: Int64)?

  /// Reads the times that a collector gave to the lines.
  static var ofCollector: LineClock { LineClock(kind: nil) }

  private init(kind: Kind?) { self.kind = kind }

  /// Chooses the program's own timestamps, or a collector's if the program's are rare or lack a date.
  package init(for preview: LineReader) {
    var counts: [(kind: Kind, count: Int)] = []
    var collected = 0
    var sampled = 0
    preview.forEachLine { text, origin in
      let own = Timestamp.first(in: text).map(Kind.init)
      if let own {
        if let i = counts.firstIndex(where: { $0.kind == own }) {
          counts[i].count += 1
        } else {
          counts.append((own, 1))
        }
      }
      if origin.time != nil { collected += 1 }
      if own != nil || origin.time != nil { sampled += 1 }
      return sampled < Self.sampleCount
    }
    let best = counts.max { $0.count < $1.count }
    let isUsable = best.map { $0.count * 4 >= collected && ($0.kind.hasDate || collected == 0) } ?? false
    kind = isUsable ? best?.kind : nil
  }

  /// Whether the times are part of the lines' text.
  var isFromProgram: Bool { kind != nil }

  /// False for times of day, in which a pause of more than twelve hours looks like a step back.
  var hasDates: Bool { kind?.hasDate ?? true }

  func stamp(of text: Span<UInt8>, _ origin: LineOrigin) -> Timestamp? {
    guard let kind else { return origin.time.map(Self.stamp(ofCollector:)) }
    return Timestamp.first(in: text).flatMap { Kind($0) == kind ? $0 : nil }
  }

  /// The time of the next line in nanoseconds; nil if it has no stamp of the clock's kind.
  mutating func time(of text: Span<UInt8>, _ origin: LineOrigin) -> Int64? {
    stamp(of: text, origin).flatMap { time(of: $0) }
  }

  private mutating func time(of stamp: Timestamp) -> Int64? {
    var time = stamp.nanoseconds
    if let latest, !stamp.hasYear || stamp.isAmbiguous || latest.stamp.isAmbiguous {
      guard let distance = latest.stamp.distance(to: stamp) else { return nil }
      time = latest.time &+ distance
    } else if let latest {
      time = latest.time &+ (stamp.nanoseconds &- latest.stamp.nanoseconds)
    }
    latest = (stamp, time)
    return time
  }

  /// The year in which `Timestamp` dates the stamps that have none.
  static let year2000: Range<Int64> = 946_684_800_000_000_000..<978_307_200_000_000_000

  private static func stamp(ofCollector time: Int64) -> Timestamp {
    var stamp = Timestamp(nanoseconds: time, end: 0, spelling: .iso)
    stamp.hasYear = !year2000.contains(time)
    return stamp
  }
}

extension Int64 {
  /// One second in nanoseconds.
  package static let second: Int64 = 1_000_000_000

  /// How many nanoseconds this time lies before another; 0 or less if it does not.
  ///
  /// A program may write some times with their fraction and others without, so a whole second is compared with whole seconds.
  func stepBack(from other: Int64) -> Int64 {
    let other = self % .second == 0 && other > 0 ? other - other % .second : other
    return Int64(clamping: Int128(other) - Int128(self))
  }
}

extension LineReader {
  /// Passes the remaining lines to a closure until it returns false.
  ///
  /// Lines that cannot be read are skipped, because the reader of the format reports them.
  package func forEachLine(_ body: (Span<UInt8>, LineOrigin) -> Bool) {
    while true {
      do throws(ReadingError) {
        guard let line = try next(), withBytes(of: line, { body($0, origin) }) else { return }
      } catch {
        guard error.linesBehindAreReadable else { return }
      }
    }
  }
}
