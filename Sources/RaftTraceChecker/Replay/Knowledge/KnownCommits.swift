import SafetyRules

/// Says what the lines show about a server's commit index, and what it may have learned from a leader.
final class KnownCommits: EventReader {
  let current: CurrentEvent
  private let configurations: Configurations
  @ReadOnly private var carried: CarriedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly @Indirect private var following: Following
  @ReadOnly @Indirect private var commitBounds: CommitBounds
  @ReadOnly private var lastLines: LastLines
  @ReadOnly private var openRequests: PendingRequests<RequestArrival>
  @ReadOnly private var commitState: CommitState
  @ReadOnly @Indirect private var ownSnapshots: ProcessSnapshots

  init(_ wiring: Wiring) {
    current = wiring.state.current
    configurations = wiring.configurations
    _carried = ReadOnly(wiring.state.carried)
    _recording = ReadOnly(wiring.state.server.recording)
    _following = ReadOnly(wiring.state.server.following)
    _commitBounds = ReadOnly(wiring.state.server.commitBounds)
    _lastLines = ReadOnly(wiring.state.process.lastLines)
    _openRequests = ReadOnly(wiring.state.process.openRequests)
    _commitState = ReadOnly(wiring.state.process.commitState)
    _ownSnapshots = ReadOnly(wiring.state.process.ownSnapshots)
  }

  /// Where messages are declared, a change may follow from one and have no line.
  var showsOnlyChanges: Bool { carried.isWhole && !dialect.showsMessages && !dialect.isFromPrints && isAfter }

  /// The commit index, if the server's commits have lines in its present term and role.
  var written: LogIndex? {
    guard showsOnlyChanges, commitState.isWritten, let commit = carried.after.highestCommit else {
      return nil
    }
    return max(commit.value, ownSnapshots.restoredIndex, state.commitIndex.value ?? .zero)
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
    return state.commitIndex.value ?? (kinds.showsCommits || !isAfter ? commitState.index : nil)
  }

  /// The highest index that the server may have committed as leader, and so compacted.
  var asLeader: LogIndex { max(commitBounds.own, configurations.ofServer.soleCommit) }

  /// Whether the server can know that an index is committed without having committed it itself.
  func mayHaveLearned(_ commit: LogIndex) -> Bool {
    commit <= commitBounds.learned || commit < commitBounds.firstNewIndex
  }

  /// The highest index that the server may have committed as a follower, by the requests that it has not rejected.
  var asFollower: LogIndex {
    var matched = following.matched
    for request in openRequests.open {
      matched = max(matched, request.append.map { $0.reach ?? LogIndex(.max) } ?? .zero)
    }
    let bound = LearnedCommit.bound(
      leaderCommit: following.leaderCommit, verified: matched)
    return max(commitBounds.settled, bound)
  }

  /// What the requests of a term allow; nil if one of them may have no line.
  func acceptable(in term: Term) -> Following.Acceptable? {
    let beganInTerm =
      lastLines.start != nil && recording.firstFollowedTerm != nil && following.term <= term
    guard beganInTerm || term >= recording.firstFollowedTerm ?? Term(.max), following.term <= term else {
      return nil
    }
    return following.term == term ? following.acceptable : Following.Acceptable()
  }
}
