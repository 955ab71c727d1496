import TraceCore

/// Keeps what chapters need and the record of terms may drop: the ends of processes, and all servers' states at each turn.
///
/// A turn is a start, a stop, a change of the test's links, the first candidacy of a term, or the repair of a log.
struct TurnRecorder {
  struct Stop {
    let slot: Int
    let line: SourcePosition
    let isCrash: Bool
  }

  struct State {
    let slot: Int
    let state: RecordedState
  }

  /// A store of many groups has more servers than this, and only its first groups get chapters.
  static let slotMaximum = 256
  private static let maximum = 8_192

  private(set) var stops: [Stop] = []
  private(set) var states: [State] = []
  private(set) var recording = Chapters.Recording()
  private var keptRanks = SlotArray<UInt64>(0)
  private var campaignTerms = SlotArray(Term.zero)
  private var passedLinkChanges = 0

  /// Notes an event that is not yet recorded, and returns whether a turn precedes it.
  mutating func isTurn(before event: TraceEvent, _ context: EventContext) -> Bool {
    if context.dialect.isFromDeployedSystem || context.dialect.isGuess { recording.isOwnRun = false }
    let passed = context.symbols.run.testNotes.changeCount(before: event.position, from: passedLinkChanges)
    let followsLinkChange = passed > passedLinkChanges
    passedLinkChanges = passed
    switch event.kind {
    case .start: return true
    case .troubleReported:
      recording.isOwnRun = false
      return followsLinkChange
    case .stop: add(Stop(slot: context.slot, line: event.position, isCrash: false))
    case .crash: add(Stop(slot: context.slot, line: event.position, isCrash: true))
    case .messageSent(let message), .messageReceived(let message):
      if message.body.type == .requestVoteRequest { recording.showsVoteRequests = true }
      if message.body.comesFromLeader { recording.showsReplication = true }
      return followsLinkChange
    default: return followsLinkChange
    }
    return true
  }

  /// Whether a line has brought its server into a state that is a turn.
  mutating func isTurn(_ history: RecordedHistory, at line: SourcePosition, inGroup group: Int) -> Bool {
    guard let last = history.states.indices.last, history.states[last].rank == line.rank else { return false }
    switch history.states[last].deed {
    case .starts, .mayStart, .truncates, .installs: return true
    default: break
    }
    guard history.states[last].term > campaignTerms[group], history.states[last].seeksOffice else {
      return false
    }
    campaignTerms[group] = history.states[last].term
    return true
  }

  mutating func keepLatestState(of history: RecordedHistory, slot: Int) {
    guard let state = history.states.last, state.rank != keptRanks[slot] else { return }
    keptRanks[slot] = state.rank
    Self.makeRoom(in: &states)
    states.append(State(slot: slot, state: state))
  }

  private mutating func add(_ stop: Stop) {
    if stops.count >= Self.maximum { recording.isIncomplete = true }
    Self.makeRoom(in: &stops)
    stops.append(stop)
  }

  /// Removes the middle third of a full list.
  private static func makeRoom<Element>(in list: inout [Element]) {
    if list.count >= maximum { list.removeSubrange(maximum / 3..<2 * maximum / 3) }
  }
}
