/// Works out what `--every-step` and `--voters` say about an input, before any rule sees its events.
///
/// The replay needs the voters and the order at its first line, so the first events wait here.
struct DeclarationStage {
  private struct Held {
    let events: [TraceEvent]
    let batch: TraceInput.Batch
  }

  private static let heldMaximum = 1 << 14

  private(set) var isDecided = false
  /// Whether the first lines interleave the servers; later ones cannot give an order to those before them.
  private(set) var isInterleaved = false
  private var showedMessages = false
  private var recording = RecordingSurvey()
  private var voters: VoterSurvey
  /// After the decision, the next batch is last.
  private var held: [Held] = []
  private var heldCount = 0
  /// What has not been handed on yet.
  private var items: [TraceItem] = []

  /// Returns nil if nothing is declared.
  init?(_ options: ReadingOptions, symbols: TraceSymbols) {
    guard options.declaresEveryStep || options.voters != nil else { return nil }
    voters = VoterSurvey(declaring: options.voters, symbols: symbols)
    if options.declaresEveryStep { items.append(.declaration(granted: [.everyStep, .voters])) }
    if let voters = options.voters { items.append(.note(.voters(voters))) }
  }

  var isFull: Bool { heldCount >= Self.heldMaximum }

  /// Whether both ends of each kind of message have been recorded from the beginning.
  var showsMessages: Bool { showedMessages && recording.showsMessages }

  mutating func consider(_ events: ArraySlice<TraceEvent>) {
    for event in events {
      recording.consider(event)
      voters.consider(event)
    }
    if isDecided { items += voters.withdrawContradicted().map(TraceItem.note) }
  }

  mutating func hold(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    for case .note(.voters(let stored)) in batch.items { voters.declared = stored }
    consider(events[...])
    held.append(Held(events: events, batch: batch))
    // A listed log takes the room of many events.
    heldCount += events.reduce(events.count + 1) { $0 + ($1.observedLog?.entries.count ?? 0) / 32 }
  }

  mutating func decide(declaresVoters: Bool) {
    isDecided = true
    isInterleaved = recording.isInterleaved
    showedMessages = recording.showsMessages
    held.reverse()
    if declaresVoters { items += voters.declare().map(TraceItem.note) }
  }

  /// Removes and returns the declarations that hold from the next batch on; none before the decision.
  mutating func takeItems() -> [TraceItem] {
    guard isDecided else { return [] }
    defer { items = [] }
    return items
  }

  /// Appends the events of the next batch that has waited.
  mutating func next(into events: inout [TraceEvent]) -> TraceInput.Batch? {
    guard let next = held.popLast() else { return nil }
    events += next.events
    return next.batch
  }
}
