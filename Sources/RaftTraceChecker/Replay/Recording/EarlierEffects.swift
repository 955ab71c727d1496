/// Allows for what a step may have done before the line of its event.
final class EarlierEffects: EventReader {
  let current: CurrentEvent
  private let logEnds: LogEnds
  private let transitions: Transitions
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var handling: Handling
  @ReadOnly @Indirect private var ownLog: ShownLog

  init(_ wiring: Wiring) {
    current = wiring.state.current
    logEnds = wiring.logEnds
    transitions = wiring.transitions
    _implied = ReadOnly(wiring.state.implied)
    _handling = ReadOnly(wiring.state.process.handling)
    _ownLog = ReadOnly(wiring.state.process.ownLog)
  }

  /// A state before an event may precede its whole step, which may have made changes that have no lines.
  func allowForEarlierEffects() {
    switch event.kind {
    case .committed(let commit):
      if !kinds.showsLogs, commit.index > ownLog.last ?? commit.index { logEnds.loseEnd() }
    case .logTruncated where !rollsBack: allowForStepDown()
    case .entriesAppended(let batch):
      if let own = implied.term, (batch.entries.last?.term.value).isKnownAbove(own) { allowForStepDown() }
    default: break
    }
  }

  /// LeaderAppendOnly reports the change if the server's next line shows that the term has not ended.
  private func allowForStepDown() {
    let mayHaveUnseenCause = !dialect.showsMessages || handling.hasUnknownEffect
    guard implied.role == .leader, !kinds.showsRoles, mayHaveUnseenCause else { return }
    transitions.leaveLeadership()
    transitions.loseTerm()
  }
}
