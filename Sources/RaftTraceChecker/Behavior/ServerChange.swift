/// What one step of a behavior does to one server.
struct ServerChange {
  /// The place of the resulting state in `CheckedBehavior.states`.
  let step: Int
  let before: BehaviorState.Server
  let after: BehaviorState.Server
  let events: [TraceEvent]

  var id: ServerID { after.id }
  var restarts: Bool { events.contains { $0.kind == .start } }
  var keepsTerm: Bool { before.shownTerm == after.shownTerm }

  func becomes(_ role: Role) -> Bool { after.has(role) && !(before.has(role) && keepsTerm) }

  /// The most telling thing that the server does; nil if it only changes its term or other variables.
  func deed(in term: Term) -> Statement? {
    if becomes(.leader) { return .becameLeader(term) }
    if becomes(.candidate) { return .becameCandidate(term) }
    if let candidate = newVote { return .voted(candidate: candidate, term) }
    if let commit = newCommit { return .committed(commit.index, entryTerm: commit.entryTerm) }
    if let entry = addedEntries.first { return .appended(entry) }
    return sent.first.map { .sent($0) }
  }

  var lowersCommitIndex: Bool {
    guard let old = before.observation.commitIndex.value, let new = after.observation.commitIndex.value else {
      return false
    }
    return new < old && !restarts
  }

  var received: [Message] {
    events.compactMap { if case .messageReceived(let message) = $0.kind { message } else { nil } }
  }

  var sent: [Message] {
    events.compactMap { if case .messageSent(let message) = $0.kind { message } else { nil } }
  }

  var addedEntries: [LogEntry] { (after.log ?? []).filter { before.entry(at: $0.index) != $0 } }

  /// The entries that are deleted or replaced, but not those that are compacted.
  var removedEntries: [LogEntry] {
    (before.log ?? []).filter { entry in
      after.entry(at: entry.index).map { $0 != entry } ?? after.ends(before: entry.index)
    }
  }

  /// The candidate for which the server votes in this step.
  var newVote: ServerID? {
    // Some specifications do not clear the vote in a new term.
    let decides = events.contains { if case .voteDecided = $0.kind { true } else { false } }
    return before.shownVote != after.shownVote || !keepsTerm && decides ? after.shownVote : nil
  }

  /// The candidate that gets a response other than a refusal from a server whose vote is not read.
  var answeredCandidate: ServerID? {
    guard !after.observation.votedFor.isKnown else { return nil }
    for case .messageSent(let message) in events.map(\.kind) {
      guard case .requestVoteResponse(let response) = message.body, response.voteGranted != .known(false),
        ([message] + received).contains(where: { $0.term == after.observation.currentTerm })
      else { continue }
      return message.destination.value
    }
    return nil
  }

  /// The servers whose votes the server begins to count for its term; its own only if it arrives as a response.
  var newlyCounted: [ServerID] {
    guard after.has(.candidate) || after.has(.leader) else { return [] }
    let earlier = keepsTerm ? before.countedVotes ?? [] : []
    let answersItself = received.contains { $0.source == id && $0.body.type == .requestVoteResponse }
    return (after.countedVotes ?? []).filter { ($0 != id || answersItself) && !earlier.contains($0) }
  }

  /// The last entry that the step commits; a specification may record it without a commit index.
  var newCommit: CommitAdvance? {
    for case .committed(let commit) in events.reversed().map(\.kind)
    where commit.index > before.observation.commitIndex.value ?? .zero {
      return commit
    }
    return nil
  }
}

extension BehaviorState.Server {
  var shownTerm: Term? { observation.currentTerm.value }
  var shownVote: ServerID? { observation.votedFor.value ?? nil }
  var countedVotes: [ServerID]? { volatile?.votesGranted.value }

  func has(_ role: Role) -> Bool { observation.role == .known(role) }

  func entry(at index: LogIndex) -> LogEntry? {
    guard let log, let first = log.first?.index, index >= first,
      index.rawValue - first.rawValue < UInt64(log.count)
    else { return nil }
    return log[Int(index.rawValue - first.rawValue)]
  }

  func ends(before index: LogIndex) -> Bool { observation.lastLogIndex.value.map { $0 < index } ?? false }

  /// Whether the entry is known to be neither in the log nor in the snapshot.
  func lacks(_ position: LogPosition) -> Bool {
    entry(at: position.index)?.term.value.map { $0 != position.term } ?? ends(before: position.index)
  }

  func matchIndex(of follower: ServerID) -> LogIndex {
    volatile?.progress.first { $0.follower == follower }?.matchIndex.value ?? .zero
  }
}
