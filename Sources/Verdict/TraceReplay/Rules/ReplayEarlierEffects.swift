import TraceCore

/// A state that is shown before an event may precede the whole step that the event belongs to.
///
/// Raft Figure 2 (All Servers; AppendEntries RPC): one handler adopts the term, steps down, truncates, appends and commits.
extension Replay {
  /// Forgets what the step may have changed before the event, if the source has no lines for such changes.
  mutating func allowForEarlierEffects(_ line: ReplayLine) {
    let s = line.slot
    switch line.event.kind {
    case .committed(let commit):
      guard !line.kinds.showsLogs, let last = servers[s].log.last, commit.index > last else { return }
      loseEnd(line)
    case .logTruncated where !line.dialect.divergences.rollsBack: allowForStepDown(line)
    case .entriesAppended(let batch):
      guard let own = servers[s].term, let term = batch.entries.last?.term.value, term > own else { return }
      allowForStepDown(line)
    default: break
    }
  }

  /// LeaderAppendOnly reports the change if the server's next line shows that the term has not ended.
  private mutating func allowForStepDown(_ line: ReplayLine) {
    let s = line.slot
    guard servers[s].role == .leader, !line.kinds.showsRoles,
      !line.dialect.showsMessages || servers[s].hasUnknownEffect
    else { return }
    leaveLeadership(s)
    servers[s].loseTerm()
  }
}
