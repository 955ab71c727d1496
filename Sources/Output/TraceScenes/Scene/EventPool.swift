import RaftTraceChecker
import TraceFormat

/// Keeps, in bounded memory, the events among which a diagram chooses.
///
/// A short trace is kept whole. From a long trace, the pool keeps both ends, the events around the marked
/// lines and before a filter's window, the events about the story's terms and indices, and the first and last election steps and turns
/// (see `SelectedEvent.isTurn`). With each turn it keeps the state of the other servers.
struct EventPool {
  /// The number of events that are kept before a marked line, and after it.
  private static let windowSize = 300
  /// The number of events that each buffer keeps at least, at either end.
  private static let endSize = 1_500

  /// The number of events after the last marked line in which its damage is sought.
  private static let aftermathSize = 1_000

  private let citedLines: Set<SourcePosition>
  /// The lines at which the state of every server of their file is kept.
  private var sampledLines: Set<SourcePosition>
  private var samples: [SelectedEvent] = []
  /// For each file, the ordinal of its latest sampled line, and that of its latest turn.
  private var latestSamples: [FileID: Int] = [:]
  private var latestTurns: [FileID: Int] = [:]
  var tracker: StateTracker
  private var terms: Set<Term> = []
  private var indices: [LogIndex] = []
  private var ends: EndsBuffer<SelectedEvent>
  private var related = EndsBuffer<SelectedEvent>(capacity: endSize)
  private var elections = EndsBuffer<SelectedEvent>(capacity: endSize)
  private var turns = EndsBuffer<SelectedEvent>(capacity: endSize)
  /// The other servers' latest events at each turn, and where the filter begins to admit events.
  private var bystanders = EndsBuffer<SelectedEvent>(capacity: 2 * endSize)
  private var wasAdmitted = true
  /// The files of which the filter has admitted an event.
  private var admittedFiles: Set<FileID> = []
  /// The events around marked lines; `recent` holds those that may precede the next marked line.
  private var windows: [SelectedEvent] = []
  private var recent: [SelectedEvent] = []
  private var remainingInWindow = 0
  /// The latest event of each server, by its number.
  private var latest: [SelectedEvent?] = []

  /// The marked lines that are still to come; nil if the trace matters to its end.
  private var awaited: Set<SourcePosition>?

  /// - Parameters:
  ///   - capacity: the number of events up to which all that the filter admits are kept.
  ///   - endsWithMarks: whether only a short aftermath is kept after the last marked line, so that more is kept before it.
  init(marks: StoryMarks, tracker: StateTracker, capacity: Int, endsWithMarks: Bool) {
    self.init(citing: Set(marks.all.map(\.position)), tracker: tracker, capacity: capacity)
    if endsWithMarks { awaited = citedLines }
    terms = Set(marks.all.flatMap(\.statements).compactMap(\.term))
    indices = (marks.logIndices + (marks.finding?.argument.indices ?? [])).uniqued
  }

  init(citing lines: Set<SourcePosition>, tracker: StateTracker, capacity: Int) {
    citedLines = lines
    sampledLines = lines
    self.tracker = tracker
    ends = EndsBuffer(capacity: max(capacity, Self.endSize))
  }

  /// A pool for a correct run, which keeps the states of its outline and the messages around its turning points.
  init(outline: Outline, tracker: StateTracker) {
    let points = outline.stretches.filter { $0.kind == .point }
    let told = points.flatMap { $0.facts.prefix(2).map(\.line) + $0.moment.sharedLine.asList }
    self.init(citing: Set(told), tracker: tracker, capacity: 0)
    sampledLines = Set(outline.stretches.flatMap(\.moment.lines))
  }

  /// The number of events in memory.
  var held: Int {
    ends.held + related.held + elections.held + turns.held + bystanders.held + windows.count + recent.count
      + samples.count
  }

  /// Returns the event with its server's state before and after it, without adding it to the pool.
  mutating func advance(_ event: TraceEvent, ordinal: Int, dialect: SourceDialect) -> SelectedEvent {
    SelectedEvent(
      event, ordinal: ordinal, following: latestEvent(of: event.server), tracker: &tracker, dialect: dialect)
  }

  private func latestEvent(of server: ServerID) -> SelectedEvent? {
    Int(server.rawValue) < latest.count ? latest[Int(server.rawValue)] : nil
  }

  /// Whether later events no longer matter.
  var isComplete: Bool { awaited?.isEmpty == true && remainingInWindow == 0 }

  mutating func add(_ selected: SelectedEvent) {
    let server = Int(selected.event.server.rawValue)
    while latest.count <= server { latest.append(nil) }
    if selected.event.kind == .start, !selected.isFirst, !selected.isContinuation, var last = latest[server] {
      last.sequel = .restart
      turns.append(last)
    }
    if !selected.isSetting || latest[server] == nil {
      if let previous = latest[server] { keepIfSampled(previous, until: selected.ordinal - 1) }
      latest[server] = selected
    }
    if selected.isTurn { turns.append(selected) }
    if sampledLines.contains(selected.event.position) {
      latestSamples[selected.event.position.file] = selected.ordinal
    }
    let isOrigin = indices.contains { selected.logBefore[$0].term != selected.logAfter[$0].term }
    if selected.isTurn || isOrigin || (selected.isAdmitted && !wasAdmitted) {
      latestTurns[selected.event.position.file] = selected.ordinal
    }
    if selected.isAdmitted, !wasAdmitted, admittedFiles.insert(selected.event.position.file).inserted {
      // A message that arrives in the admitted part must not be paired with a later, equal one.
      windows += recent.suffix(Self.windowSize)
    }
    wasAdmitted = selected.isAdmitted
    // The story needs its lines, even if the filter hides some.
    guard selected.isAdmitted else { return addToWindow(selected) }
    if awaited?.isEmpty != true { ends.append(selected) }
    if selected.event.kind.isElectionStep { elections.append(selected) }
    if isOrigin || isRelated(selected) { related.append(selected) }
    addToWindow(selected)
  }

  /// All kept events in the order of reading.
  var events: [SelectedEvent] {
    let finals = latest.compactMap { selected -> SelectedEvent? in
      var selected = selected
      selected?.sequel = .nothing
      return selected
    }
    var byOrdinal: [Int: SelectedEvent] = [:]
    // An event can be in several buffers. A copy that is marked as the last of its process wins.
    for selected in [ends.all, related.all, elections.all, windows, turns.all, finals].joined()
    where selected.sequel != .more || byOrdinal[selected.ordinal] == nil {
      byOrdinal[selected.ordinal] = selected
    }
    for bystander in bystanders.all + samples {
      byOrdinal[bystander.ordinal, default: bystander].knownUntil = bystander.knownUntil
    }
    return Self.markingGaps(byOrdinal.keys.sorted().compactMap { byOrdinal[$0] })
  }

  /// Sets `knownUntil` in exactly those events whose server's next event was not kept.
  private static func markingGaps(_ events: [SelectedEvent]) -> [SelectedEvent] {
    var events = events
    var following: [ServerID: Int] = [:]
    for place in events.indices.reversed() {
      let selected = events[place]
      let next = following.updateValue(selected.earlierEvents, forKey: selected.event.server)
      let hasGap = next.map { $0 > selected.earlierEvents + 1 } ?? false
      events[place].knownUntil = hasGap ? selected.knownUntil ?? selected.ordinal : nil
    }
    return events
  }

  /// Keeps a server's state that has lasted through a sampled line or a turn of its file, without offering its event for drawing.
  private mutating func keepIfSampled(_ previous: SelectedEvent, until ordinal: Int) {
    let file = previous.event.position.file
    let isSampled = latestSamples[file] ?? 0 >= previous.ordinal
    guard isSampled || latestTurns[file] ?? 0 > previous.ordinal else { return }
    var kept = previous
    kept.isAdmitted = false
    kept.knownUntil = ordinal
    if isSampled { samples.append(kept) } else { bystanders.append(kept) }
  }

  private func isRelated(_ selected: SelectedEvent) -> Bool {
    if selected.event.kind.isElectionStep { return selected.term.value.map(terms.contains) ?? false }
    return indices.contains { selected.event.kind.changesEntry(at: $0) }
  }

  private mutating func addToWindow(_ selected: SelectedEvent) {
    if citedLines.contains(selected.event.position) {
      windows += recent.suffix(Self.windowSize)
      recent = []
      awaited?.remove(selected.event.position)
      remainingInWindow = awaited?.isEmpty == true ? Self.aftermathSize : Self.windowSize
    }
    if remainingInWindow > 0 {
      remainingInWindow -= 1
      return windows.append(selected)
    }
    recent.append(selected)
    if recent.count == 2 * Self.windowSize { recent.removeFirst(Self.windowSize) }
  }
}

extension EventKind {
  /// Whether the event appends, removes or carries the entry at an index, or commits exactly up to it.
  func changesEntry(at index: LogIndex) -> Bool {
    switch self {
    case .entriesAppended(let batch): return batch.entries.contains { $0.index == index }
    case .logTruncated(let first): return first <= index
    case .committed(let advance): return advance.index == index
    default:
      guard case .appendEntriesRequest(let request)? = message?.body else { return false }
      return request.entries.entries.contains { $0.index == index }
    }
  }
}
