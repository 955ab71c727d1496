import SafetyRules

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

  /// A step in which a server installs a snapshot, although its line does not say so.
  struct Installation {
    let slot: Int
    let rank: UInt64
    /// False if no message shows the snapshot.
    let isCertain: Bool
  }

  /// A store of many groups has more servers than this, and only its first groups get chapters.
  static let slotMaximum = 256
  private static let maximum = 8_192

  private(set) var stops: [Stop] = []
  private(set) var states: [State] = []
  private(set) var installations: [Installation] = []
  private(set) var recording = Chapters.Recording()
  private var keptRanks = SlotArray<UInt64>(0)
  private var campaignTerms = SlotArray(Term.zero)
  private var passedLinkChanges = 0
  /// The last index of the snapshot that each server has received since its latest entries; zero if there is none.
  private var receivedSnapshots = SlotArray(LogIndex.zero)

  /// Notes an event that is not yet recorded, and returns whether a turn precedes it.
  mutating func isTurn(before event: TraceEvent, _ context: EventContext, _ test: TestNotes) -> Bool {
    if context.dialect.needs.denies(.regularLines) || context.dialect.isGuess { recording.isOwnRun = false }
    let passed = test.changeCount(before: event.position, from: passedLinkChanges)
    let followsLinkChange = passed > passedLinkChanges
    passedLinkChanges = passed
    switch event.name {
    case .start: return true
    case .troubleReported:
      recording.isOwnRun = false
      return followsLinkChange
    case .stop: add(Stop(slot: context.slot, line: event.position, isCrash: false))
    case .crash: add(Stop(slot: context.slot, line: event.position, isCrash: true))
    case .messageSent, .messageReceived:
      noteMessage(of: event, slot: context.slot)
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

  /// Whether an event may show that its server has installed a snapshot.
  mutating func mayInstall(_ event: TraceEvent, slot: Int) -> Bool {
    receivedSnapshots[slot] > .zero || !recording.showsReplication && event.observation.snapshotIndex.isKnown
  }

  /// Notes whether a log has just jumped to the end of a snapshot, which is a turn.
  mutating func isInstallation(
    _ event: TraceEvent, _ history: RecordedHistory, from reach: LogIndex, slot: Int
  )
    -> Bool
  {
    guard let state = history.states.last, state.log.reach > reach, state.isStep, !state.leads else {
      return false
    }
    let isCertain = state.log.reach == receivedSnapshots[slot]
    let jumps = state.log.reach > reach.next && event.observation.snapshotIndex == .known(state.log.reach)
    if state.log.reach >= receivedSnapshots[slot] { receivedSnapshots[slot] = .zero }
    guard isCertain || jumps, state.deed != .installs, state.deed != .appends else { return false }
    Self.makeRoom(in: &installations)
    installations.append(Installation(slot: slot, rank: state.rank, isCertain: isCertain))
    return true
  }

  mutating func keepLatestState(of history: RecordedHistory, slot: Int) {
    guard let state = history.states.last, state.rank != keptRanks[slot] else { return }
    keptRanks[slot] = state.rank
    Self.makeRoom(in: &states)
    states.append(State(slot: slot, state: state))
  }

  private mutating func noteMessage(of event: TraceEvent, slot: Int) {
    if event.messageType == .requestVoteRequest { recording.showsVoteRequests = true }
    guard event.messageType?.comesFromLeader == true else { return }
    recording.showsReplication = true
    if event.name == .messageReceived, let body = event.message?.body { noteReceipt(of: body, slot: slot) }
  }

  private mutating func noteReceipt(of body: MessageBody, slot: Int) {
    switch body {
    case .installSnapshotRequest(let request): receivedSnapshots[slot] = request.snapshot.lastIncludedIndex
    case .appendEntriesRequest(let request) where request.entries.count != .known(0):
      receivedSnapshots[slot] = .zero
    default: break
    }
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
