import SafetyRules

/// The log in a state agrees with the messages that its server has received and sent.
///
/// Raft §5.3 and §7.
final class ShownLogs: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let leaderLog: LeaderLog
  private let possibleEntries: PossibleEntries
  private let snapshots: Snapshots
  private let terms: Terms
  @ReadOnly private var recording: ServerRecording
  @ReadOnly private var promises: Promises
  @ReadOnly @Indirect private var previousState: Cited<Observation>?
  @ReadOnly @Indirect private var inputs: RecentInputs
  @Writable private var logHistory: LogHistory

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    leaderLog = wiring.leaderLog
    possibleEntries = wiring.possibleEntries
    snapshots = wiring.snapshots
    terms = wiring.terms
    _recording = ReadOnly(wiring.state.server.recording)
    _promises = ReadOnly(wiring.state.server.promises)
    _previousState = ReadOnly(wiring.state.process.previousState)
    _inputs = ReadOnly(wiring.state.process.inputs)
    _logHistory = Writable(wiring.state.server.logHistory)
  }

  /// A log ends with an entry that a message brought, and with none older than what the server has accepted.
  func checkShownLog(_ term: Term) {
    guard let last = state.lastLog.value else { return }
    let shown = Statement.logEnd(state.logEnd)
    let commit = state.commitIndex.value ?? .zero
    terms.checkAdopted(term, storing: last)
    if snapshots.contradictedSnapshot(by: last, isCommitted: commit >= last.index) != nil {
      snapshots.refuseSnapshotTerm(last, shown)
    }
    guard !logHistory.isWrong else { return }

    let isLeader = event.shownRole == .leader
    var previous: Witness? { previousState.map { $0.witness(.logEnd($0.value.logEnd)) } }
    var trigger: Witness? { isLeader ? nil : inputs.last?.receipt }
    if isLeader, let miss = leaderLog.missSincePreviousState(last, term) {
      recorder.record(recorder.finding(shown, miss, because: [previous]))
    } else if let own = promises.held?.position, last.index >= own.index, last.term < own.term,
      let held = promises.held, held.kind != .sent, held.restart == nil
    {
      recorder.record(
        recorder.finding(
          shown, LogChanges.missOfStored(.position(last), sent: .position(own)), because: [held.witness]
        )
        .triggered(by: trigger))
    } else if let sent = logHistory.sentSnapshot?.last, last.index > sent.index, commit >= sent.index,
      last.term < sent.term
    {
      let causes = [previous, logHistory.sentSnapshot?.witness]
      recorder.record(
        recorder.finding(shown, LogChanges.missOfUnsent(.position(last)), because: causes).triggered(
          by: trigger))
    } else {
      // A server that claims to lead without votes is reported for that.
      let wasTested =
        previousState?.value.lastLog == state.lastLog
        && previousState?.position != recording.restart?.position
      guard !isLeader, !wasTested, !possibleEntries.mayHold(last) else { return }
      recorder.recordUnlessAlone(
        recorder.finding(shown, LogChanges.missOfUnsent(.position(last))).triggered(by: trigger), in: term)
    }
    logHistory.isWrong = true
  }
}
