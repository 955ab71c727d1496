import TraceFormat

/// Decides which lines of a file matter most, in case not all fit into the page.
struct LineRanking {
  /// From the most to the least important.
  private enum Class: UInt64 {
    case cited, errorOrContext, event, aroundIncident, repeatedError, other
  }

  /// The number of lines on each side of a cited line that rank as high as errors.
  private static let citedRadius: UInt64 = 20
  /// The number of neighbours that the viewer shows on each side of an event's line.
  private static let eventRadius: UInt64 = 4
  /// Lines within this many milliseconds of a moment are around an incident.
  private static let momentRadius: UInt64 = 5000
  /// Further errors and warnings of one wording rank lower, so that a flood does not displace all other lines.
  private static let repetitionMaximum = 1000
  private static let wordingMaximum = 10_000

  private let cited: [Int64]
  private let events: [Int64]
  private let moments: [Int64]
  private var counts: [UInt64: Int] = [:]

  /// - Parameters:
  ///   - cited: the keys of the places that the findings and the overview cite.
  ///   - events: the keys of the places of the page's events.
  ///   - moments: the times at which incidents begin and end, and those of cited lines, in nanoseconds and in order.
  init(cited: Set<Int64>, events: Set<Int64>, moments: [Int64]) {
    (self.cited, self.events, self.moments) = (cited.sorted(), events.sorted(), moments)
  }

  /// Whether a line is cited or has an event of the page, or optionally is a neighbour of such a line.
  func isShown(_ place: SourceLine.Place, withNeighbours: Bool = false) -> Bool {
    min(Self.distance(of: place.key, from: cited), Self.distance(of: place.key, from: events))
      <= (withNeighbours ? Self.eventRadius : 0)
  }

  func isAmongEvents(_ place: SourceLine.Place) -> Bool {
    place.key >= events.first ?? .max && place.key <= events.last ?? .min
  }

  /// The rank of the next line: its class, then its distance from an incident, then its position.
  ///
  /// - Parameter time: the line's own time, or else that of an earlier line.
  mutating func rank(of line: SourceLine, time: Int64?) -> UInt64 {
    let toCited = Self.distance(of: line.place.key, from: cited)
    guard toCited > 0 else { return 0 }
    let toEvent = Self.distance(of: line.place.key, from: events)
    let toMoment = time.map { Self.distance(of: $0, from: moments) / 1_000_000 }
    let isNews = line.level > .routine && isRare(line.wording)
    let isAround = toMoment ?? .max <= Self.momentRadius || toEvent <= Self.eventRadius
    let own: Class =
      if toCited <= Self.citedRadius || isNews && line.level >= .error {
        .errorOrContext
      } else if toEvent == 0 {
        .event
      } else if isAround || isNews {
        .aroundIncident
      } else {
        line.level >= .error ? .repeatedError : .other
      }
    return own.rawValue << 60 | min(toMoment ?? toCited, 0xffff_ffff) << 28
      | UInt64(line.ordinal & 0xfff_ffff)
  }

  private mutating func isRare(_ wording: UInt64) -> Bool {
    guard let count = counts[wording] ?? (counts.count < Self.wordingMaximum ? 0 : nil) else { return false }
    counts[wording] = count + 1
    return count < Self.repetitionMaximum
  }

  private static func distance(of value: Int64, from sorted: [Int64]) -> UInt64 {
    let next = sorted.partitioningIndex { $0 >= value }
    return min(
      next < sorted.count ? UInt64(bitPattern: sorted[next] &- value) : .max,
      next > 0 ? UInt64(bitPattern: value &- sorted[next - 1]) : .max)
  }
}
