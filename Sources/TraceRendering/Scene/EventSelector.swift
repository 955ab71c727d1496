public import RaftTraceChecker
public import TraceFormat

/// Chooses, in one pass, the events that a picture shows.
///
/// Keeps the most significant ones up to a maximum: the witnesses of a violation, then the election steps around them,
/// then leaderships, starts and crashes, votes, role changes, commits, and the rest. Among equals it keeps the first and
/// the last. An observation that shows nothing new is not kept. Memory grows with the maximum and the number of servers, not with the trace.
public struct EventSelector {
  private let picture: PictureKind
  private let maximum: Int
  private let filter: EventFilter
  private let context: WitnessContext
  private var group: GroupID?
  private var buffers: [EndsBuffer<SelectedEvent>]
  /// The latest event of each server, by its number.
  private var latest: [SelectedEvent?] = []
  private var tally = EventTally()
  private var ordinal = 0

  /// - Parameters:
  ///   - maximum: how many events to keep, at least one; the picture's own default where nil.
  ///   - refutations: the lines that no step of Raft explains and that no violation leads back to, as a check of the same trace found them.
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

  /// Takes the next event of the trace, in the order in which it is read.
  ///
  /// - Parameter symbols: tell the line by which an event of a rotated log is filtered.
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
    let selected = SelectedEvent(
      event, ordinal: ordinal, following: latest[server], reading: StateReading(symbols: symbols),
      dialect: SourceDialect())
    latest[server] = selected
    return selected
  }
}
