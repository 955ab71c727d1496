// This folder says what events prove, so that the properties, the replay and the diagnosis agree on it. It
// gives no verdict. Start with this file, which reads evidence such as a `Leadership` from
// one event. A `Witness` cites a line, `CarriedState` is a server's state at an event, and
// `LifetimeStage` assigns each event to a lifetime of its cluster before any analysis sees it.

/// One line's evidence that a server leads a term.
package struct Leadership {
  /// How directly a line shows it; the most direct line becomes the witness.
  package enum Directness: Int, Comparable {
    /// A server names the leader, or receives a message that only a leader sends.
    case believed
    /// The server's state has the leader's role, or it sends such a message.
    case acting
    case won

    package static func < (a: Directness, b: Directness) -> Bool { a.rawValue < b.rawValue }
  }

  package var leader: ServerID
  package var term: Term
  package var directness: Directness

  package init(leader: ServerID, term: Term, directness: Directness) {
    self.leader = leader
    self.term = term
    self.directness = directness
  }
}

/// A vote, as the voter's own line shows it.
package struct OwnVote {
  package var candidate: ServerID
  package var term: Term
  /// True when the vote follows from being a candidate and is not shown itself.
  package var isImplied: Bool

  package init(candidate: ServerID, term: Term, isImplied: Bool) {
    self.candidate = candidate
    self.term = term
    self.isImplied = isImplied
  }
}

/// Where a candidate's log ends during its campaign in a term, as any server's line shows it.
package struct CandidateLog {
  package var candidate: ServerID
  package var term: Term
  package var end: LogEnd
}

extension TraceEvent {
  /// The message that was sent or arrived, if the event is about one.
  @inline(__always)
  package var message: Message? { messageType == nil ? nil : kind.message }

  /// The term of that message, if it is shown.
  @inline(never)
  package var messageTerm: Term? { message?.term.value }

  /// Whether the event begins an incarnation of its server.
  @inline(__always)
  package var isStart: Bool { name == .start }

  /// Whether the server becomes leader.
  package var isElection: Bool { newRole == .leader }

  /// The role that the event changes to.
  @inline(__always)
  package var newRole: Role? {
    guard name == .roleChanged, case .roleChanged(let role) = kind else { return nil }
    return role
  }

  /// Whether the event has no line, as is true of a start that is assumed after unreadable lines.
  package var isUnseen: Bool { position.line == 0 }

  /// The server's term after the event, if shown; a state from before the event does not count.
  package var termAfter: Term? { observation.moment == .after ? observation.currentTerm.value : nil }

  /// The term in which the server was a candidate before the event, which for a new leader is the term that it won.
  package var candidateTerm: Term? {
    observation.moment == .before && observation.role == .known(.candidate)
      ? observation.currentTerm.value : nil
  }

  /// The role that the event shows its server to have, in the term that it shows.
  @inline(__always)
  package var shownRole: Role? {
    if let newRole, observation.moment == .after { return newRole }
    return observation.role.value
  }

  /// Every leadership that the line shows.
  @inline(__always)
  package func forEachLeadership(_ body: (Leadership) -> Void) {
    if let leadership = leadershipOfSender { body(leadership) }
    if isElection, let term = termAfter ?? candidateTerm {
      body(Leadership(leader: server, term: term, directness: .won))
    }
    if name == .leaderObserved, case .leaderObserved(let leader) = kind, let term = termAfter {
      body(Leadership(leader: leader, term: term, directness: .believed))
    }
    guard let term = observation.currentTerm.value else { return }
    if observation.role == .known(.leader) {
      body(Leadership(leader: server, term: term, directness: .acting))
    }
    if case .known(let leader?) = observation.leader {
      body(Leadership(leader: leader, term: term, directness: .believed))
    }
  }

  /// The server's vote in its state and the vote that the event gives, in the order in which they happened.
  ///
  /// Pre-votes do not count.
  package var ownVotes: (OwnVote?, OwnVote?) {
    observation.moment == .before ? (observedVote, givenVote) : (givenVote, observedVote)
  }

  private var givenVote: OwnVote? {
    switch kind {
    case .voteDecided(let vote):
      guard vote.isGranted, !vote.isPreVote, let term = vote.term.value else { return nil }
      return OwnVote(candidate: vote.candidate, term: term, isImplied: false)
    case .messageSent(let message):
      guard case .requestVoteResponse(let response) = message.body, response.voteGranted == .known(true),
        let term = message.term.value, let candidate = message.destination.value
      else { return nil }
      return OwnVote(candidate: candidate, term: term, isImplied: false)
    case .roleChanged(.candidate):
      // No vote is implied if the state shows none: in some specifications a candidate must ask itself.
      guard let term = termAfter, observation.votedFor != .known(nil) else { return nil }
      return OwnVote(candidate: server, term: term, isImplied: true)
    default: return nil
    }
  }

  /// The leadership that a message shows if only a leader sends it.
  private var leadershipOfSender: Leadership? {
    guard messageType?.comesFromLeader == true, let message, let term = message.term.value else { return nil }
    return Leadership(
      leader: message.source, term: term, directness: message.source == server ? .acting : .believed)
  }

  private var observedVote: OwnVote? {
    guard let term = observation.currentTerm.value, case .known(let candidate?) = observation.votedFor else {
      return nil
    }
    return OwnVote(candidate: candidate, term: term, isImplied: false)
  }

  /// The vote of another server that a candidate counts in this line, which was therefore stored and sent.
  ///
  /// A candidate's vote for itself proves nothing: it is counted in memory.
  package var countedVote: (voter: ServerID, candidate: ServerID, term: Term)? {
    guard case .messageReceived(let message) = kind, case .requestVoteResponse(let response) = message.body,
      response.voteGranted == .known(true), message.source != server, let term = message.term.value
    else { return nil }
    return (message.source, message.destination.value ?? server, term)
  }

  /// The end of a campaigning candidate's log, as its request or a voter's decision on it shows it.
  package var candidateLog: CandidateLog? {
    switch kind {
    case .voteDecided(let vote):
      guard !vote.isPreVote, let term = vote.term.value else { return nil }
      return CandidateLog(
        candidate: vote.candidate, term: term, end: LogEnd(index: vote.lastLogIndex, term: vote.lastLogTerm))
    case .roleChanged(.candidate):
      guard let term = termAfter else { return nil }
      return CandidateLog(candidate: server, term: term, end: observation.logEnd)
    default:
      guard messageType == .requestVoteRequest, let message,
        case .requestVoteRequest(let request) = message.body, let term = message.term.value
      else {
        return nil
      }
      return CandidateLog(
        candidate: message.source, term: term,
        end: LogEnd(index: request.lastLogIndex, term: request.lastLogTerm))
    }
  }

  /// The commit index that the line shows its server to have.
  @inline(__always)
  package var shownCommit: LogIndex? {
    if name == .committed, case .committed(let commit) = kind { return commit.index }
    return observation.commitIndex.value
  }

  /// The entry that the event itself shows to be committed, with its own term where that is known.
  package var committedEntry: LogEntry? {
    switch kind {
    case .applied(let entry): entry
    case .committed(let commit): LogEntry(index: commit.index, term: commit.entryTerm)
    case .snapshotTaken(let snapshot), .snapshotInstalled(let snapshot):
      LogEntry(index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm)
    default: nil
    }
  }

  /// Whether the event's `committedEntry` has also reached the state machine.
  package var showsAppliedEntry: Bool {
    switch kind {
    case .applied, .snapshotTaken, .snapshotInstalled: true
    default: false
    }
  }

  /// A term that the server has certainly persisted, because a peer granted its request in that term.
  ///
  /// Raft Figure 2: persistent state is updated on stable storage before responding to RPCs.
  package var answeredTerm: Term? {
    guard case .messageReceived(let message) = kind, message.source != server else { return nil }
    switch message.body {
    case .requestVoteResponse(let response):
      return response.voteGranted == .known(true) ? message.term.value : nil
    case .appendEntriesResponse(let response):
      return response.success == .known(true) ? message.term.value : nil
    default: return nil
    }
  }
}

extension Observation {
  /// The last index that the server holds, in its log or covered by its snapshot.
  ///
  /// Some servers show an empty log as 0 although a snapshot covers more; without the snapshot's index, 0 therefore proves
  /// nothing unless the server has never been in a term.
  @inline(__always)
  package var lastHeldIndex: LogIndex? {
    guard let last = lastLogIndex.value else { return nil }
    if last == .zero, !snapshotIndex.isKnown, currentTerm != .known(.zero) { return nil }
    return max(last, snapshotIndex.value ?? .zero)
  }

  package var logEnd: LogEnd { LogEnd(index: lastLogIndex, term: lastLogTerm) }
}

extension MessageBody {
  package var comesFromLeader: Bool { type.comesFromLeader }
}

extension MessageType {
  /// Whether only the leader of the message's term sends it.
  package var comesFromLeader: Bool {
    switch self {
    case .appendEntriesRequest, .installSnapshotRequest, .timeoutNow: true
    case .requestVoteRequest, .requestVoteResponse, .preVoteRequest, .preVoteResponse, .appendEntriesResponse,
      .installSnapshotResponse, .readIndexRequest, .readIndexResponse:
      false
    }
  }
}

extension AppendEntriesRequest {
  /// The last index of a follower's log that accepting the request verifies; nil where too little is shown.
  package var reach: LogIndex? {
    guard let previous = prevLogIndex.value, let count = entries.count.value else { return nil }
    return previous.adding(UInt64(clamping: count))
  }
}

extension LogEnd {
  /// Whether this end is certainly less up-to-date than the other (§5.4.1), whatever the unknown values are.
  package func isCertainlyBehind(_ other: LogEnd) -> Bool {
    guard let ownTerm = term.value, let otherTerm = other.term.value else { return false }
    if ownTerm != otherTerm { return ownTerm < otherTerm }
    guard let ownIndex = index.value, let otherIndex = other.index.value else { return false }
    return ownIndex < otherIndex
  }

  /// Whether two ends can be compared at all.
  package func isComparable(to other: LogEnd) -> Bool {
    guard let ownTerm = term.value, let otherTerm = other.term.value else { return false }
    return ownTerm != otherTerm || (index.isKnown && other.index.isKnown)
  }
}
