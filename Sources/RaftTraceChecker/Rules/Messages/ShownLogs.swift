import SafetyRules

/// The log in a state agrees with the messages that its server has received and sent.
///
/// Raft §5.3 and §7.
struct ShownLogs: StepReader {
  let step: ReplayedStep

  /// A log ends with an entry that a message brought, and with none older than what the server has accepted.
  func checkShownLog(_ term: Term) {
    guard let last = state.lastLog.value else { return }
    let shown = Statement.logEnd(state.logEnd)
    let commit = state.commitIndex.value ?? .zero
    Terms(step: step).checkAdopted(term, storing: last)
    if Snapshots(step: step).contradictedSnapshot(by: last, isCommitted: commit >= last.index) != nil {
      Snapshots(step: step).refuseSnapshotTerm(last, shown)
    }
    guard !lasting.logHistory.isWrong else { return }

    let isLeader = event.shownRole == .leader
    var previous: Witness? { process.previousState.map { $0.witness(.logEnd($0.value.logEnd)) } }
    var trigger: Witness? { isLeader ? nil : process.inputs.last?.receipt }
    if isLeader, let miss = LeaderLog(step: step).missSincePreviousState(last, term) {
      recorder.record(recorder.finding(shown, miss, because: [previous]))
    } else if let own = lasting.promises.held?.position, last.index >= own.index, last.term < own.term,
      let held = lasting.promises.held, held.kind != .sent, held.restart == nil
    {
      recorder.record(
        recorder.finding(
          shown, LogChanges.missOfStored(.position(last), sent: .position(own)), because: [held.witness]
        )
        .triggered(by: trigger))
    } else if let sent = lasting.logHistory.sentSnapshot?.last, last.index > sent.index, commit >= sent.index,
      last.term < sent.term
    {
      let causes = [previous, lasting.logHistory.sentSnapshot?.witness]
      recorder.record(
        recorder.finding(shown, LogChanges.missOfUnsent(.position(last)), because: causes).triggered(
          by: trigger))
    } else {
      // A server that claims to lead without votes is reported for that.
      let wasTested =
        process.previousState?.value.lastLog == state.lastLog
        && process.previousState?.position != lasting.recording.restart?.position
      guard !isLeader, !wasTested, !PossibleEntries(step: step).mayHold(last) else { return }
      recorder.recordUnlessAlone(
        recorder.finding(shown, LogChanges.missOfUnsent(.position(last))).triggered(by: trigger), in: term)
    }
    lasting.logHistory.isWrong = true
  }
}
