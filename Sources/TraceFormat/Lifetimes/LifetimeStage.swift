/// What consecutive events of one source have in common.
package protocol EventSource {
  /// Distinguishes the sources of one trace.
  var source: Int { get }
  var dialect: SourceDialect { get }
  /// The declarations, gaps and notes that come with the events.
  var items: [TraceItem] { get }
}

/// The source of events that come from no file.
package struct DirectSource: EventSource {
  package let source: Int
  package let dialect: SourceDialect
  package let items: [TraceItem]

  package init(source: Int = 0, dialect: SourceDialect, items: [TraceItem] = []) {
    self.source = source
    self.dialect = dialect
    self.items = items
  }
}

/// The last part of the owner stage: gives each event the group of its cluster's lifetime, and its scope.
///
/// Whether a restart begins a lifetime depends on later lines and on other files, so events wait here until the input ends or
/// `heldMaximum` of them have gathered. After that, they wait again only when a server appears or restarts.
/// Warnings without state do not count; they wait in a compact form, up to `packedByteMaximum`.
package struct LifetimeStage<Batch: EventSource> {
  private struct Held {
    var events: [TraceEvent]
    /// For each event, the number of its span; -1 for a client's event, and empty if the source is not surveyed.
    var spans: [Int32]
    var warnings: PackedWarnings
    var batch: Batch
  }

  package static var heldMaximum: Int { 1 << 14 }
  private static var packedByteMaximum: Int { 1 << 24 }

  private let symbols: TraceSymbols
  private var survey: LifetimeSurvey
  private var waiting: [Held] = []
  private var waitingCount = 0
  private var packedByteCount = 0
  /// The batches that have their lifetimes, the next one last.
  private var ready: [Held] = []
  private var spans: [Int32] = []
  /// The lifetimes of the whole input, once it has ended.
  package private(set) var lifetimes = ClusterLifetimes()

  package init(symbols: TraceSymbols) {
    self.symbols = symbols
    survey = LifetimeSurvey(symbols: symbols)
  }

  /// The number of restarts without earlier state, and of forced recoveries, so far.
  package var resetCount: Int { survey.resetCount }

  /// Whether the lifetimes of a source's events have to be worked out.
  ///
  /// A source that is complete or shows only durable state has one lifetime, unless it accompanies server logs.
  package func surveys(_ dialect: SourceDialect) -> Bool {
    // The reader of one server's file cannot see that all servers start again; an excerpt may omit those that do not.
    let mayLackDivision = symbols.fileNames.count > 1 && !dialect.isExcerpt
    let isDivided = dialect.declaresOneRun && !survey.hasServerLogs && !mayLackDivision
    let mayLoseState = dialect.durability == .onEvidence && !dialect.isComplete
    return (survey.hasServerLogs || mayLoseState) && !isDivided && !dialect.needs.grants(.oneCluster)
  }

  /// Takes in the items of a batch, or those that come with none.
  package mutating func consider(items: [TraceItem]) {
    if items.contains(.note(.serverLogs)) { survey.noteServerLogs() }
  }

  package var isEmpty: Bool { waiting.isEmpty && ready.isEmpty }

  /// Takes in the events of a batch, which begin at `start`.
  ///
  /// - Returns: whether they have their lifetimes at once. Otherwise they are removed, and `next` returns them later.
  package mutating func add(_ events: inout [TraceEvent], from start: Int, in batch: Batch) -> Bool {
    consider(items: batch.items)
    spans.removeAll(keepingCapacity: true)
    if surveys(batch.dialect) {
      for case .note(.doubts(let doubts)) in batch.items { survey.logEnds += doubts.logEnds }
      for i in start..<events.count {
        let isFromServer = !symbols.areClients(events[i].server)
        spans.append(
          isFromServer ? Int32(survey.consider(events[i], dialect: batch.dialect, input: batch.source)) : -1)
      }
    }
    if isEmpty, !survey.needsDecision {
      place(&events, from: start, spans)
      return true
    }
    var held = Array(events[start...])
    var heldSpans = spans
    let warnings = PackedWarnings(from: &held, &heldSpans)
    waiting.append(Held(events: held, spans: heldSpans, warnings: warnings, batch: batch))
    // A listed log takes the room of many events.
    waitingCount += held.reduce(held.count) { $0 + ($1.observedLog?.entries.count ?? 0) / 32 }
    packedByteCount += warnings.byteCount + MemoryLayout<Held>.stride
    events.removeSubrange(start...)
    if waitingCount >= Self.heldMaximum || packedByteCount >= Self.packedByteMaximum {
      survey.decide(isFinal: false)
      release()
    }
    return false
  }

  /// Decides all lifetimes, because no event follows, and frees the survey.
  package mutating func finish() {
    survey.decide(isFinal: true)
    lifetimes = survey.lifetimes
    release()
    survey.keepOnlyPlacements()
  }

  /// Appends the events of the next batch that has its lifetimes.
  package mutating func next(into events: inout [TraceEvent]) -> Batch? {
    guard var held = ready.popLast() else { return nil }
    held.warnings.restore(to: &held.events, &held.spans)
    place(&held.events, from: 0, held.spans)
    events += held.events
    return held.batch
  }

  private mutating func release() {
    ready = waiting.reversed() + ready
    waiting = []
    waitingCount = 0
    packedByteCount = 0
  }

  private func place(_ events: inout [TraceEvent], from start: Int, _ spans: [Int32]) {
    for (i, span) in spans.enumerated() where span >= 0 {
      guard let placement = survey.placement(ofSpan: Int(span)) else { continue }
      events[start + i].group = placement.group
      events[start + i].scope = placement.scope
    }
  }
}
