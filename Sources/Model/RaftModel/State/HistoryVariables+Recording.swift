import TraceEvents

extension HistoryVariables {
  /// Records whether a server won an election, voted or committed entries in a step.
  ///
  /// The history is derived from the states. No rule writes it, so a faulty rule cannot hide its effect.
  ///
  /// - Returns: false if the history is certainly unchanged.
  @inline(__always)
  mutating func record(_ i: ServerID, before: UnsafePointer<ServerState>, after: UnsafePointer<ServerState>)
    -> Bool
  {
    let term = after.pointee.currentTerm
    let isElected =
      after.pointee.role == .leader && (before.pointee.role != .leader || before.pointee.currentTerm != term)
    if isElected { recordLeader(i, of: term) }

    let vote = votes[Int(i.rawValue)]
    forgetVote(of: i, before: term)
    if let candidate = after.pointee.votedFor { recordVote(of: i, for: candidate, in: term) }

    var index = before.pointee.commitIndex
    while index < after.pointee.commitIndex {
      index = index.next
      if let entry = after.pointee.log[index] { recordCommitted(entry, at: index, in: term) }
    }
    return isElected || votes[Int(i.rawValue)] != vote || index != before.pointee.commitIndex
  }
}
