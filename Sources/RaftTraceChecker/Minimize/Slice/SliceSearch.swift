import TraceFormat

/// Makes an excerpt of a slice, with as few further lines as its check needs to show the same failure.
///
/// The rules about disks, reads and membership have no supports in the record of terms, and a report need not cite all that
/// they use. Such lines are found by adding the slice's surroundings, and removing them again.
struct SliceSearch {
  struct Found {
    let trace: RecordedTrace
    let report: CheckReport
  }

  /// The factor by which the surroundings grow.
  private static let growth = 4

  private let slice: Slice
  private let failure: KeptFailure
  private let symbols: TraceSymbols
  /// The sets of histories that may go without summaries, the preferred one first.
  private let quotings: [Set<Int>]
  private var quoted: Set<Int>
  private var extras: [Int] = []
  /// The slice and the extras, with all that they need.
  private var kept: Set<Int> = []
  /// Nil if only the whole trace shows the failure.
  private(set) var best: Found?
  private(set) var calls = 0

  init(_ slice: Slice, _ failure: KeptFailure, _ symbols: TraceSymbols) {
    self.slice = slice
    self.failure = failure
    self.symbols = symbols
    let all = Set(slice.states.histories.places.indices)
    // A summary that cannot state a value excuses any, and so may excuse the wrong step.
    let accused = Set(slice.wrongPlaces.map { slice.states.histories.numbers[$0] })
    let showsStates = slice.trace.lines.contains {
      !$0.event.isStart && $0.event.observation.lastLogIndex.isKnown
    }
    let hasOnlyMessages = !showsStates && slice.trace.lines.contains { $0.event.message != nil }
    quotings = slice.writesSummaries ? (hasOnlyMessages ? [[], accused].uniqued : [[]]) : [all]
    quoted = quotings[0]
  }

  /// Finds a first excerpt, in a number of checks that is logarithmic in the length of the trace.
  mutating func begin() {
    if adoptInAnyQuoting([]) { return }
    if adoptInAnyQuoting(slice.surroundings(of: [], within: 0, includesPeers: false)) { return }
    for distance in sequence(first: 1, next: { $0 * Self.growth }) {
      let narrow = slice.surroundings(of: slice.wrongPlaces, within: distance, includesPeers: false)
      if adoptInAnyQuoting(narrow) { return }
      let wide = slice.surroundings(of: slice.places, within: distance, includesPeers: true)
      let isAll =
        wide.count + slice.places.count == slice.trace.lines.count || distance > slice.trace.lines.count
      guard !isAll else { break }
      if adoptInAnyQuoting(wide) { return }
    }
    _ = adopt(slice.trace.lines.indices.filter { !slice.places.contains($0) })
  }

  /// Leaves the last quoting selected if none serves.
  private mutating func adoptInAnyQuoting(_ candidate: [Int]) -> Bool {
    for quoting in quotings {
      quoted = quoting
      if adopt(candidate) { return true }
    }
    return false
  }

  /// Removes ever smaller chunks of the added lines, from the last to the first.
  ///
  /// - Returns: false if `mayContinue` has ended the search.
  mutating func reduce(mayContinue: (_ size: Int, _ calls: Int) -> Bool) -> Bool {
    var size = extras.count
    while !extras.isEmpty {
      size = max(1, min(size, extras.count) / 2)
      // An added line may be there only for the sake of one that it needs.
      if size == 1 {
        extras = kept.subtracting(slice.places).sorted().filter {
          slice.supports.closure(of: [$0]).isSubset(of: kept)
        }
      }
      let count = extras.count
      let keptCount = kept.count
      for end in stride(from: count, to: 0, by: -size) {
        guard mayContinue(kept.count, calls) else { return false }
        _ = adopt(Array(extras[..<max(0, end - size)] + extras[end...]))
      }
      if size == 1, kept.count == keptCount { break }
    }
    return mayContinue(kept.count, calls)
  }

  /// Makes the slice with these further lines the best excerpt, if it shows the failure and only true states.
  private mutating func adopt(_ candidate: [Int]) -> Bool {
    let places = slice.supports.closure(of: candidate).union(slice.places)
    if places != kept || best == nil {
      calls += 1
      let excerpt = Excerpt(of: slice, keeping: places, quoting: quoted)
      let trace = excerpt.trace
      let report = trace.check(symbols: symbols)
      guard failure.isShown(by: trace, report, symbols),
        slice.states.confirm(trace.states(report, symbols), at: excerpt.places)
      else { return false }
      best = Found(trace: trace, report: report)
    }
    extras = candidate
    kept = places
    return true
  }
}
