import TraceFormat

/// Decides which lines of a file matter most, in case not all fit into the page.
struct LineRanking {
  /// From the most to the least important.
  private enum Class: UInt64 {
    case cited, errorOrContext, event, aroundIncident, rare, repeatedError, other
  }

  /// The number of lines on each side of a cited line that rank as high as errors.
  private static let citedRadius: UInt64 = 20
  /// The number of neighbours that the viewer shows on each side of an event's line.
  private static let eventRadius: UInt64 = 4
  /// Lines within this many milliseconds of a moment are around an incident.
  private static let momentRadius: UInt64 = 5000
  /// Further lines of one wording rank lower, so that a flood does not displace all other lines.
  private static let repetitionMaximum = 1000
  private static let wordingMaximum = 10_000

  private var cited: SortedKeys
  private var events: SortedKeys
  private var moments: SortedKeys
  /// Routine lines are counted separately, so that their wordings cannot fill the table for errors.
  private var counts: (routine: [UInt64: Int], others: [UInt64: Int]) = ([:], [:])

  /// - Parameters:
  ///   - cited: the keys of the places that the findings and the overview cite.
  ///   - events: the keys of the places of the page's events.
  ///   - moments: the times at which incidents begin and end, and those of cited lines, in nanoseconds and in order.
  init(cited: Set<Int64>, events: Set<Int64>, moments: [Int64]) {
    self.cited = SortedKeys(cited.sorted())
    self.events = SortedKeys(events.sorted())
    self.moments = SortedKeys(moments)
  }

  /// Whether a line is cited or has an event of the page, or optionally is a neighbour of such a line.
  mutating func isShown(_ place: SourceLine.Place, withNeighbours: Bool = false) -> Bool {
    min(cited.distance(from: place.key), events.distance(from: place.key))
      <= (withNeighbours ? Self.eventRadius : 0)
  }

  func isAmongEvents(_ place: SourceLine.Place) -> Bool {
    events.spans(place.key)
  }

  /// The rank of the next line: its class, then its distance from an incident, then its position.
  ///
  /// - Parameter time: the line's own time, or else that of an earlier line.
  mutating func rank(of line: SourceLine, time: Int64?) -> UInt64 {
    let toCited = cited.distance(from: line.place.key)
    guard toCited > 0 else { return 0 }
    let toEvent = events.distance(from: line.place.key)
    let toMoment = time.map { moments.distance(from: $0) / 1_000_000 }
    let isRare =
      line.level > .routine
      ? Self.isRare(line.wording, &counts.others) : Self.isRare(line.wording, &counts.routine)
    let isNews = isRare && line.level > .routine
    let isAround = toMoment ?? .max <= Self.momentRadius || toEvent <= Self.eventRadius
    let own: Class =
      if toCited <= Self.citedRadius || isNews && line.level >= .error {
        .errorOrContext
      } else if toEvent == 0 {
        .event
      } else if isAround || isNews {
        .aroundIncident
      } else {
        isRare ? .rare : line.level >= .error ? .repeatedError : .other
      }
    return own.rawValue << 60 | min(toMoment ?? toCited, 0xffff_ffff) << 28
      | UInt64(line.ordinal & 0xfff_ffff)
  }

  private static func isRare(_ wording: UInt64, _ counts: inout [UInt64: Int]) -> Bool {
    let count = counts[wording] ?? (counts.count < wordingMaximum ? 0 : repetitionMaximum)
    guard count < repetitionMaximum else { return false }
    counts[wording] = count + 1
    return true
  }
}
