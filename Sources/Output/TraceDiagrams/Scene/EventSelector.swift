public import RaftTraceChecker
public import TraceFormat

/// Selects, in one pass, the events that a diagram shows.
///
/// It keeps the most significant events up to a maximum (see `Significance`), and among equals the first and the last. It drops
/// observations that show nothing new. Memory grows with the maximum and the number of servers, not with the trace.
/// `StorySelector` is used instead if the whole result of a check is available.
public struct EventSelector {
  private let picture: PictureKind
  private let maximum: Int
  private let filter: EventFilter
  private let context: WitnessContext
  private var group: GroupID?
  private var buffers: [EndsBuffer<SelectedEvent>]
  private var tracker = StateTracker()
  /// The latest event of each server, by its number.
  private var latest: [SelectedEvent?] = []
  private var tally = EventTally()
  private var ordinal = 0

  /// - Parameters:
  ///   - maximum: how many events to keep, at least one; the diagram's default if nil.
  ///   - refutations: the non-conforming lines that a check of the same trace found and that no violation cites.
  ///   - violations: the violated properties that it found.
  public init(
    for picture: PictureKind, filter: EventFilter = EventFilter(), maximum: Int? = nil,
    refutations: [Refutation] = [], violations: [Violation] = []
  ) {
    let limit = max(1, maximum ?? picture.defaultMaximum)
    self.picture = picture
    self.filter = filter
    self.maximum = limit
    context = WitnessContext(refutations.map { .step($0) } + violations.map { .property($0) })
    group = filter.group ?? context.group
    buffers = Significance.allCases.map { _ in EndsBuffer(capacity: limit) }
  }

  /// Adds the next event of the trace, in reading order.
  ///
  /// - Parameter symbols: supplies the original line numbers by which the events of a rotated log are filtered.
  public mutating func add(_ event: TraceEvent, symbols: TraceSymbols? = nil) {
    ordinal += 1
    if group == nil { group = event.group }
    guard event.group == group else {
      tally.ofOtherGroups += 1
      return
    }
    let selected = advance(event, symbols)
    let term = event.latestTerm(leaving: selected.after)
    var located = event
    if let symbols { located.position = symbols.located(event.position) }
    let isAdmitted = filter.admits(located, term: term)
    tally.count(event, isAdmitted: isAdmitted)
    guard isAdmitted else { return }
    let significance = Significance(of: event, term: term, in: context, for: picture)
    if significance != .witness, event.kind == .observed, !selected.after.showsNews(since: selected.before) {
      return
    }
    buffers[significance.rawValue].append(selected)
  }

  /// How many events are in memory.
  var held: Int { buffers.reduce(0) { $0 + $1.held } }

  /// The chosen events in the order in which they were read, and what was left out.
  public func finish() -> EventSelection {
    var kept: [SelectedEvent] = []
    for buffer in buffers where kept.count < maximum { kept += buffer.ends(maximum - kept.count) }
    kept.sort { $0.ordinal < $1.ordinal }
    return EventSelection(events: kept, omission: tally.omission(keeping: kept), context: context)
  }

  private mutating func advance(_ event: TraceEvent, _ symbols: TraceSymbols?) -> SelectedEvent {
    let server = Int(event.server.rawValue)
    while latest.count <= server { latest.append(nil) }
    tracker.symbols = symbols
    let selected = SelectedEvent(
      event, ordinal: ordinal, following: latest[server], tracker: &tracker,
      dialect: SourceDialect())
    latest[server] = selected
    return selected
  }
}
