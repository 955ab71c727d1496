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
  /// What is known of each server, by its number.
  private var views: [ServerView] = []
  private var logs: [KnownLog] = []
  private var counts = Array(repeating: 0, count: EventCategory.allCases.count)
  private var ordinal = 0
  private var filtered = 0
  private var ofOtherGroups = 0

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
      ofOtherGroups += 1
      return
    }
    let selected = advance(event)
    let (before, after) = (selected.before, selected.after)
    let term = event.ownTerm.or(after.term)
    var located = event
    if let symbols { located.position = symbols.located(event.position) }
    guard filter.admits(located, term: term) else {
      filtered += 1
      return
    }
    counts[event.kind.category.rawValue] += 1
    let significance = Significance(of: event, term: term, in: context, for: picture)
    if significance != .witness, event.kind == .observed, after == before { return }
    buffers[significance.rawValue].append(selected)
  }

  /// How many events are in memory.
  var held: Int { buffers.reduce(0) { $0 + $1.held } }

  /// The chosen events in the order in which they were read, and what was left out.
  public func finish() -> EventSelection {
    var kept: [SelectedEvent] = []
    for buffer in buffers where kept.count < maximum { kept += buffer.ends(maximum - kept.count) }
    kept.sort { $0.ordinal < $1.ordinal }
    return EventSelection(events: kept, omission: omission(keeping: kept), context: context)
  }

  private mutating func advance(_ event: TraceEvent) -> SelectedEvent {
    let server = Int(event.server.rawValue)
    while views.count <= server { views.append(ServerView()) }
    while logs.count <= server { logs.append(KnownLog()) }
    let (before, logBefore) = (views[server], logs[server])
    views[server] = before.after(event)
    logs[server].follow(event)
    return SelectedEvent(
      event: event, ordinal: ordinal, before: before, after: views[server], logBefore: logBefore,
      logAfter: logs[server])
  }

  private func omission(keeping kept: [SelectedEvent]) -> Omission {
    var left = counts
    for selected in kept { left[selected.event.kind.category.rawValue] -= 1 }
    let leftOut = zip(EventCategory.allCases, left).filter { $0.1 > 0 }
    return Omission(
      shown: kept.count, total: counts.reduce(0, +),
      leftOut: leftOut.map { Omission.Count(category: $0.0, events: $0.1) }, filtered: filtered,
      ofOtherGroups: ofOtherGroups)
  }
}
