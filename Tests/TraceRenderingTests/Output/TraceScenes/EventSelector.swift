import RaftTraceChecker
import TraceFormat
import TraceWording

@testable import TraceScenes

/// Drives the pool of events without the result of a check, so that a test can draw events and violations of its own.
struct EventSelector {
  private let maximum: Int
  private let filter: EventFilter
  private let context: WitnessContext
  private var group: GroupID?
  private var pool: EventPool
  private var tally = EventTally()
  private var ordinal = 0

  /// - Parameters:
  ///   - maximum: how many events to keep, at least one; the diagram's default if nil.
  ///   - refutations: the non-conforming lines that a check of the same trace found and that no violation cites.
  ///   - violations: the violated properties that it found.
  init(
    for picture: PictureKind, filter: EventFilter = EventFilter(), maximum: Int? = nil,
    refutations: [Finding] = [], violations: [Finding] = []
  ) {
    let limit = max(1, maximum ?? picture.defaultMaximum)
    self.filter = filter
    self.maximum = limit
    context = WitnessContext(refutations + violations)
    group = filter.group ?? context.group
    pool = EventPool(citing: context.lines, tracker: StateTracker(), capacity: limit)
  }

  /// Adds the next event of the trace, in reading order.
  ///
  /// - Parameter symbols: supplies the original line numbers by which the events of a rotated log are filtered.
  mutating func add(_ event: TraceEvent, symbols: TraceSymbols? = nil) {
    ordinal += 1
    if group == nil { group = event.group }
    guard event.group == group else {
      tally.ofOtherGroups += 1
      return
    }
    pool.tracker.symbols = symbols
    var selected = pool.advance(event, ordinal: ordinal, dialect: SourceDialect())
    selected.isAdmitted = filter.admits(selected, symbols)
    tally.count(event, isAdmitted: selected.isAdmitted)
    pool.add(selected)
  }

  /// How many events are in memory.
  var held: Int { pool.held }

  /// The chosen events in the order in which they were read, and what was left out.
  func finish() -> EventSelection {
    let pooled = PooledEvents(pool.events, marks: nil, citing: context.lines)
    let kept = pooled.places(upTo: maximum).map { pooled.events[$0] }
    return EventSelection(events: kept, omission: tally.omission(keeping: kept), context: context)
  }

}

extension EventSelection {
  /// Selects from events that are all in memory.
  init(
    of events: [TraceEvent], for picture: PictureKind, filter: EventFilter = EventFilter(),
    maximum: Int? = nil, violations: [Finding] = []
  ) {
    var selector = EventSelector(for: picture, filter: filter, maximum: maximum, violations: violations)
    for event in events { selector.add(event) }
    self = selector.finish()
  }
}
