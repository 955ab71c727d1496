import TraceEvents

/// Tracks the messages that the server sends and receives.
extension ServerTrack {
  mutating func send(_ message: Message, _ stamp: Stamp) {
    guard message.source == server, message.destination != .known(server) else { return }
    if let destination = message.destination.value {
      note(destination, stamp)
      contacts.sent.add(stamp, for: destination)
    }
    segments[segments.count - 1].noteSending(stamp)
    switch message.body {
    case .requestVoteRequest, .preVoteRequest:
      guard let log = message.body.candidateLogEnd else { return }
      let isPreVote = message.body.type == .preVoteRequest
      add(.asked(awaitedVoter(of: message), isPreVote: isPreVote, term: message.term, log: log), stamp)
      endLog(at: log, stamp)
    case .appendEntriesRequest(let request):
      noteLeading(stamp)
      if request.entries.count == .known(0) { segments[segments.count - 1].noteHeartbeat() }
      if let follower = message.destination.value {
        work.send(to: follower, isHeartbeat: request.entries.count == .known(0), stamp)
      }
      replication.note(.sent, term, request.lastCarriedIndex, stamp)
      if let reach = request.reach { work.append(through: reach, isSure: false, stamp) }
    case .installSnapshotRequest(let request):
      noteLeading(stamp)
      if let follower = message.destination.value {
        snapshots.note(to: follower, upTo: request.snapshot.lastIncludedIndex, stamp)
      }
    case .timeoutNow:
      noteLeading(stamp)
      add(.transferSent(to: message.destination.value), stamp)
    case .appendEntriesResponse(let response):
      // The server has just heard from its leader, whichever server the line names, and it has what it acknowledges.
      guard response.success == .known(true) else { return }
      noteProgress(stamp)
      if let match = response.matchIndex.value { segments[segments.count - 1].hold(match, stamp) }
    case .requestVoteResponse, .preVoteResponse, .installSnapshotResponse, .readIndexRequest,
      .readIndexResponse:
      break
    }
  }

  /// The receiver of a vote request, unless nothing suggests that its reply would be printed.
  private func awaitedVoter(of request: Message) -> ServerID? {
    let hidesReplies = dialect.printsSomeMessages && !hasVoteReply
    return hidesReplies ? nil : request.destination.value
  }

  /// Whether the role is unknown, or dates from before a term that has entries and no known leader.
  private var mayLead: Bool {
    guard role != nil else { return true }
    return leader == nil && lastLog.term.value == term
      && !milestones.dropFirst(segments[segments.count - 1].firstMilestone).contains(where: \.showsRole)
  }

  /// Records a message before it has changed the server's term.
  mutating func noteArrival(of message: Message, _ stamp: Stamp) {
    let source = message.source
    if message.body.isResponse, let shown = message.term.value, let term, shown > term {
      lastAnswer = (source, shown)
      if message.body.type == .appendEntriesResponse, mayLead { hear(leader: server, of: term, stamp) }
    }
    if source != server {
      note(source, stamp)
      contacts.received.add(stamp, for: source)
      if message.body.isResponse { contacts.answered.add(stamp, for: source) }
      if message.body.type == .requestVoteResponse { hasVoteReply = true }
      heard = message.term.value.map {
        (source, $0, message.body.type == .requestVoteRequest || message.body.isResponse)
      }
    }
    if let log = message.body.candidateLogEnd {
      hear(message, isPreVote: message.body.type == .preVoteRequest, log, stamp)
    }
    // A vote is granted in the candidate's own term, so the voter does not raise it.
    if message.body.type == .requestVoteResponse, message.body.isPositive == true { heard = nil }
  }

  /// - Parameter ownTerm: the server's term after the line, if the line shows it.
  mutating func receive(_ message: Message, in ownTerm: Term?, _ stamp: Stamp) {
    let source = message.source
    switch message.body {
    case .requestVoteResponse(let response):
      // The reply belongs to an earlier campaign.
      if let ownTerm, let answered = message.term.value, answered < ownTerm,
        response.voteGranted != .known(true)
      {
        return
      }
      add(.answered(by: source, isPreVote: false, isGranted: response.voteGranted), stamp)
    case .preVoteResponse(let response):
      add(.answered(by: source, isPreVote: true, isGranted: response.voteGranted), stamp)
    case .appendEntriesRequest(let request):
      replication.note(.received(from: source), message.term.value, request.lastCarriedIndex, stamp)
      obey(source, message.term, stamp)
    case .installSnapshotRequest:
      obey(source, message.term, stamp)
    case .appendEntriesResponse(let response):
      guard leads, message.term.value.mayEqual(term) else { return }
      segments[segments.count - 1].noteFollower(source)
      guard response.success != .known(false), let match = response.matchIndex.value else { return }
      replication.note(.acknowledged(by: source), term, match, stamp)
      work.acknowledge(by: source, match: match, last: lastLog.index.value, stamp)
    case .timeoutNow: add(.transferReceived(from: source), stamp)
    case .requestVoteRequest, .preVoteRequest, .installSnapshotResponse, .readIndexRequest,
      .readIndexResponse:
      break
    }
  }

  private mutating func hear(_ request: Message, isPreVote: Bool, _ log: LogEnd, _ stamp: Stamp) {
    guard request.source != server else { return }
    let logs = (candidate: log, own: lastLogAt == stamp ? lastLog : LogEnd(index: .unknown, term: .unknown))
    add(.heard(from: request.source, isPreVote: isPreVote, term: request.term, logs: logs), stamp)
  }

  /// Records a term's leader from a message that only a leader sends or gets, however late it arrives.
  private mutating func hear(leader: ServerID, of shown: Term, _ stamp: Stamp) {
    if self.leader == leader, term == shown, segments[segments.count - 1].leaderTermIsShown { return }
    let leadership = Candidacy(group: 0, server: leader, term: shown)
    guard heardLeaders[leadership] == nil else { return }
    if heardLeaders.count < Self.segmentMaximum { heardLeaders[leadership] = stamp } else { leftOut += 1 }
  }

  /// Entries or a snapshot of the current term show that its leader is at work.
  private mutating func obey(_ source: ServerID, _ sent: Observed<Term>, _ stamp: Stamp) {
    guard source != server else { return }
    if let sent = sent.value { hear(leader: source, of: sent, stamp) }
    guard leader == source, sent.value.mayEqual(term) else { return }
    if sent.isKnown { segments[segments.count - 1].leaderTermIsShown = true }
    noteProgress(stamp)
  }
}
