import TraceCore

/// What a server may have persisted if it crashed in the middle of a step, before any line reported it.
///
/// Raft Figure 2 (persistent state): a server writes before it responds. The step is the handling of the last message, a
/// campaign, or a leader's next append.
extension ReplayedServer {
  /// Whether no line shows the effect of the last received message yet.
  private var isCarryingOut: Bool { causeIsFresh && cause?.message != nil }

  /// Goes back to the term before the last message, which need not have been adopted.
  mutating func withdrawAdoption(to recovered: Term?) {
    guard isCarryingOut, let adopted, recovered == nil || recovered == adopted.from else { return }
    enter(adopted.from, vote: .unknown, role: nil)
    following.isWhole = false
    self.adopted = nil
  }

  /// Whether the last step may have brought the server to a higher term.
  func mayHaveRisen(to recovered: Term) -> Bool {
    guard let term, recovered > term else { return false }
    if recovered == term.next { return true }
    guard isCarryingOut, let message = cause?.message else { return false }
    return message.body.bindsReceiver && message.term.value.map { $0 == recovered } ?? true
  }

  /// Whether the last message may have won the server's vote.
  func mayHaveVoted(for candidate: ServerID?) -> Bool {
    guard isCarryingOut, let candidate, let message = cause?.message,
      case .requestVoteRequest = message.body
    else { return false }
    return message.source == candidate
  }

  /// Whether the last step may have changed the log so that it ends at an index.
  func mayHaveStored(through index: LogIndex) -> Bool {
    if role == .leader { return log.last.map { index > $0 } ?? true }
    guard isCarryingOut else { return false }
    if pending?.mayEnd(at: index) == true || pendingSnapshot?.lastIncludedIndex == index { return true }
    // A newly elected leader may append a no-op entry.
    guard case .requestVoteResponse = cause?.message.body else { return false }
    return role == .candidate && index == log.last?.next
  }
}
