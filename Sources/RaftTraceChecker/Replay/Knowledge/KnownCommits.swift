import SafetyRules

/// Says what the lines show about a server's commit index, and what it may have learned from a leader.
struct KnownCommits: StepReader {
  let step: ReplayedStep

  /// Where messages are declared, a change may follow from one and have no line.
  var showsOnlyChanges: Bool {
    carried.isWhole && !dialect.showsMessages && needs.grants(.ownOrder) && isAfter
  }

  /// The commit index, if the server's commits have lines in its present term and role.
  var written: LogIndex? {
    guard showsOnlyChanges, process.commitState.isWritten, let commit = carried.after.highestCommit else {
      return nil
    }
    return max(commit.value, process.ownSnapshots.restoredIndex, state.commitIndex.value ?? .zero)
  }

  /// The line that first showed the commit index from before the event.
  var line: Witness? {
    guard let line = carried.after.commitIndex, line.position != carried.after.start?.position else {
      return nil
    }
    return line.witness(.commitIs(line.value))
  }

  /// The server's commit index at the event; nil if it may have risen since it was last shown.
  var atEvent: LogIndex? {
    guard followsEachStep else { return nil }
    return state.commitIndex.value ?? (kinds.showsCommits || !isAfter ? process.commitState.index : nil)
  }

  /// The highest index that the server may have committed as leader, and so compacted.
  var asLeader: LogIndex { max(lasting.commitBounds.own, Configurations(step: step).ofServer.soleCommit) }

  /// Whether the server can know that an index is committed without having committed it itself.
  func mayHaveLearned(_ commit: LogIndex) -> Bool {
    commit <= lasting.commitBounds.learned || commit < lasting.commitBounds.firstNewIndex
  }

  /// The highest index that the server may have committed as a follower, by the requests that it has not rejected.
  var asFollower: LogIndex {
    var matched = lasting.following.matched
    for request in process.openRequests.open {
      matched = max(matched, request.append.map { $0.reach ?? LogIndex(.max) } ?? .zero)
    }
    let bound = LearnedCommit.bound(
      leaderCommit: lasting.following.leaderCommit, verified: matched)
    return max(lasting.commitBounds.settled, bound)
  }

  /// What the requests of a term allow; nil if one of them may have no line.
  func acceptable(in term: Term) -> Following.Acceptable? {
    let beganInTerm =
      process.lastLines.start != nil && lasting.recording.firstFollowedTerm != nil
      && lasting.following.term <= term
    guard beganInTerm || term >= lasting.recording.firstFollowedTerm ?? Term(.max),
      lasting.following.term <= term
    else {
      return nil
    }
    return lasting.following.term == term ? lasting.following.acceptable : Following.Acceptable()
  }
}
