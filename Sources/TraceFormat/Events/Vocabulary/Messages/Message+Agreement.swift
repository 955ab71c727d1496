extension Message {
  /// Whether two lines may show the same message: no field that both show differs.
  package func agrees(with other: Message) -> Bool {
    source == other.source && destination.agrees(with: other.destination) && term.agrees(with: other.term)
      && body.agrees(with: other.body)
  }
}

extension MessageBody {
  fileprivate func agrees(with other: MessageBody) -> Bool {
    switch (self, other) {
    case (.requestVoteRequest(let a), .requestVoteRequest(let b)):
      a.lastLogIndex.agrees(with: b.lastLogIndex) && a.lastLogTerm.agrees(with: b.lastLogTerm)
        && a.isLeadershipTransfer.agrees(with: b.isLeadershipTransfer)
    case (.requestVoteResponse(let a), .requestVoteResponse(let b)): a.voteGranted.agrees(with: b.voteGranted)
    case (.preVoteRequest(let a), .preVoteRequest(let b)):
      a.lastLogIndex.agrees(with: b.lastLogIndex) && a.lastLogTerm.agrees(with: b.lastLogTerm)
    case (.preVoteResponse(let a), .preVoteResponse(let b)): a.voteGranted.agrees(with: b.voteGranted)
    case (.appendEntriesRequest(let a), .appendEntriesRequest(let b)):
      a.prevLogIndex.agrees(with: b.prevLogIndex) && a.prevLogTerm.agrees(with: b.prevLogTerm)
        && a.leaderCommit.agrees(with: b.leaderCommit) && a.entries.agrees(with: b.entries)
    case (.appendEntriesResponse(let a), .appendEntriesResponse(let b)):
      a.success.agrees(with: b.success) && a.matchIndex.agrees(with: b.matchIndex)
        && a.conflictIndex.agrees(with: b.conflictIndex) && a.conflictTerm.agrees(with: b.conflictTerm)
    case (.installSnapshotRequest(let a), .installSnapshotRequest(let b)):
      a.snapshot.agrees(with: b.snapshot) && a.isDone.agrees(with: b.isDone)
    case (.installSnapshotResponse(let a), .installSnapshotResponse(let b)):
      a.success.agrees(with: b.success) && a.matchIndex.agrees(with: b.matchIndex)
    case (.timeoutNow, .timeoutNow): true
    case (.readIndexRequest(let a), .readIndexRequest(let b)): a.context.agrees(with: b.context)
    case (.readIndexResponse(let a), .readIndexResponse(let b)):
      a.context.agrees(with: b.context) && a.readIndex.agrees(with: b.readIndex)
    case (.requestVoteRequest, _), (.requestVoteResponse, _), (.preVoteRequest, _), (.preVoteResponse, _),
      (.appendEntriesRequest, _), (.appendEntriesResponse, _), (.installSnapshotRequest, _),
      (.installSnapshotResponse, _), (.timeoutNow, _), (.readIndexRequest, _), (.readIndexResponse, _):
      false
    }
  }
}

extension Snapshot {
  fileprivate func agrees(with other: Snapshot) -> Bool {
    lastIncludedIndex == other.lastIncludedIndex && lastIncludedTerm.agrees(with: other.lastIncludedTerm)
      && configuration.agrees(with: other.configuration) && content.agrees(with: other.content)
  }
}

extension EntryBatch {
  fileprivate func agrees(with other: EntryBatch) -> Bool {
    guard count.agrees(with: other.count) else { return false }
    return entries.allSatisfy { entry in
      guard let theirs = other.entries.first(where: { $0.index == entry.index }) else {
        return !other.isWhole
      }
      return entry.term.agrees(with: theirs.term) && entry.payload.agrees(with: theirs.payload)
    }
  }
}

extension Observed where Value: Equatable {
  /// Whether two lines may show the same value.
  package func agrees(with other: Observed) -> Bool { !isKnown || !other.isKnown || self == other }
}
