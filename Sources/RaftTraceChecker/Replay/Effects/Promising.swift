/// Notes what a server's responses promise, and when a later leader releases it.
///
/// Raft Figure 2 (persistent state).
final class Promising: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  @ReadOnly private var recording: ServerRecording
  @ReadOnly @Indirect private var following: Following
  @ReadOnly private var handling: Handling
  @Writable private var promises: Promises

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    _recording = ReadOnly(wiring.state.server.recording)
    _following = ReadOnly(wiring.state.server.following)
    _handling = ReadOnly(wiring.state.process.handling)
    _promises = Writable(wiring.state.server.promises)
  }

  func promise(_ term: Term, in response: Message) {
    // The delivery of this response would pass for that of one before the restart.
    if recording.restart != nil {
      recorder.withdrawFindings { $0.condition?.isMet(by: response, in: term) == true }
    }
    guard keepsPromises, !isCorrected, response.body.isPositive == true,
      term > promises.consent?.term ?? .zero
    else { return }
    promises.consent = (term, event.witness(sentStatement))
  }

  /// Raises the entry that the log holds for certain, unless a leader of a later term may have removed it since.
  func hold(_ entry: Promises.Entry) {
    guard entry.term >= following.term, !rollsBack else { return }
    guard let held = promises.held, held.restart == nil || entry.kind == .sent else {
      return promises.held = entry
    }
    let isLater =
      (entry.entryTerm ?? held.entryTerm ?? .zero, entry.index) > (held.entryTerm ?? .zero, held.index)
    if isLater { promises.held = entry }
  }

  /// A leader of a later term may replace the entries that a server has promised to an earlier one.
  func releasePromise(to request: AppendEntriesRequest?, in term: Term) {
    if isCorrected { return promises.forgetEntries() }
    guard let held = promises.held, term > held.term else { return }
    let isNamed = held.position.map { own in
      request?.prevLog == .known(own)
        || request?.entries.entries.contains { $0.position == .known(own) } == true
    }
    let isKept = handling.pending.map { $0.isAcceptable == true && $0.floor >= held.index }
    if isNamed != true, isKept != true { promises.held = nil }
  }
}
