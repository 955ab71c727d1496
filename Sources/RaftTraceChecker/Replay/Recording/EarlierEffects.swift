/// Allows for what a step may have done before the line of its event.
struct EarlierEffects: StepReader {
  let step: ReplayedStep

  /// A state before an event may precede its whole step, which may have made changes that have no lines.
  func allowForEarlierEffects() {
    switch event.kind {
    case .committed(let commit):
      if !kinds.showsLogs, commit.index > process.ownLog.last ?? commit.index {
        LogEnds(step: step).loseEnd()
      }
    case .logTruncated where !rollsBack: allowForStepDown()
    case .entriesAppended(let batch):
      if let own = implied.term, (batch.entries.last?.term.value).isKnownAbove(own) { allowForStepDown() }
    default: break
    }
  }

  /// LeaderAppendOnly reports the change if the server's next line shows that the term has not ended.
  private func allowForStepDown() {
    let mayHaveUnseenCause = !dialect.showsMessages || process.handling.hasUnknownEffect
    guard implied.role == .leader, !kinds.showsRoles, mayHaveUnseenCause else { return }
    Transitions(step: step).leaveLeadership()
    Transitions(step: step).loseTerm()
  }
}
