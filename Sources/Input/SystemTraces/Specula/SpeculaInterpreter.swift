import TraceEvents

/// Translates Specula's trace lines into Raft events.
///
/// A line shows the state after its effect, and one line covers both a request and its response. Only the
/// main goroutine's lines are trusted for state, because the replication and heartbeat goroutines read the
/// state while it changes, and log late.
struct SpeculaInterpreter {
  /// The latest commit index of each server, by its number, which is needed to detect a restart.
  private var commits: [LogIndex] = []

  /// Appends the events of a line; throws if a required field is missing.
  mutating func append(
    _ line: SpeculaLine, at position: SourcePosition, to events: inout [TraceEvent]
  ) throws(MissingField) {
    let name = try require(Observed(line.name), "event.name")
    let server = try require(Observed(line.server), "event.nid")
    let kinds = try kinds(of: line, name, server)
    var shown = Observation()
    if Self.showsState(line, name) {
      if hasRestarted(line, server) {
        events.append(TraceEvent(server: server, position: position, kind: .start, time: line.time))
      }
      shown = observation(in: line, name, server)
    }
    for kind in kinds.dropLast() {
      events.append(TraceEvent(server: server, position: position, kind: kind, time: line.time))
    }
    events.append(
      TraceEvent(
        server: server, position: position, kind: kinds.last ?? .observed, observation: shown, time: line.time
      ))
  }

  /// Forgets what the servers have shown, because a line was lost that may have been about any of them.
  mutating func forgetServers() {
    commits = []
  }

  /// The line's events in order; the last one carries the state.
  private func kinds(
    of line: SpeculaLine, _ name: SpeculaEventName, _ server: ServerID
  ) throws(MissingField) -> [EventKind] {
    switch name {
    case .becomeCandidate: [.roleChanged(.candidate)]
    case .becomeLeader: [.roleChanged(.leader)]
    case .advanceCommitIndex:
      [.committed(CommitAdvance(index: try require(line.commit, "event.state.commitIndex")))]
    case .proposeConfigChange, .other: [.observed]
    case .handleRequestVoteRequest: voteRequest(try message(of: line), server)
    case .handleRequestVoteResponse: voteResponse(try message(of: line), server)
    case .handleAppendEntriesRequest: appendRequest(try message(of: line), server, line.term)
    case .sendAppendEntries: sent(try message(of: line), server)
    case .handleAppendEntriesResponse: appendResponse(try message(of: line), server)
    }
  }

  private func message(of line: SpeculaLine) throws(MissingField) -> SpeculaMessage {
    try require(Observed(line.message), "event.msg")
  }

  private func voteRequest(_ message: SpeculaMessage, _ server: ServerID) -> [EventKind] {
    guard let candidate = message.source else { return [.observed] }
    let request = RequestVoteRequest(
      lastLogIndex: .known(message.lastLogIndex), lastLogTerm: .known(message.lastLogTerm))
    let decision = VoteDecision(
      candidate: candidate, term: message.term, isGranted: message.isVoteGranted,
      lastLogIndex: request.lastLogIndex, lastLogTerm: request.lastLogTerm)
    return [
      message.received(.requestVoteRequest(request), from: candidate, by: server), .voteDecided(decision),
    ]
  }

  /// A candidate's response to itself is the vote that it cast when it became candidate.
  private func voteResponse(_ message: SpeculaMessage, _ server: ServerID) -> [EventKind] {
    guard let voter = message.source, voter != server else { return [.observed] }
    let response = RequestVoteResponse(voteGranted: .known(message.isVoteGranted))
    return [message.received(.requestVoteResponse(response), from: voter, by: server)]
  }

  private func appendRequest(
    _ message: SpeculaMessage, _ server: ServerID, _ term: Observed<Term>
  ) -> [EventKind] {
    guard let leader = message.source else { return [.observed] }
    let response = AppendEntriesResponse(
      success: .known(message.isSuccess), matchIndex: message.isSuccess ? message.reach : .unknown)
    let reply = Message(
      source: server, destination: .known(leader), term: term, body: .appendEntriesResponse(response))
    return [
      message.received(.appendEntriesRequest(message.request), from: leader, by: server), .messageSent(reply),
    ]
  }

  private func sent(_ message: SpeculaMessage, _ server: ServerID) -> [EventKind] {
    [
      .messageSent(
        Message(
          source: server, destination: Observed(message.destination), term: message.term,
          body: .appendEntriesRequest(message.request)))
    ]
  }

  /// On success the index is the leader's match index for the follower; on a rejection it is the next index to try.
  private func appendResponse(_ message: SpeculaMessage, _ server: ServerID) -> [EventKind] {
    guard let follower = message.source else { return [.observed] }
    let hasIndex = message.isSuccess && !message.isHeartbeat && message.matchIndex > .zero
    let response = AppendEntriesResponse(
      success: .known(message.isSuccess), matchIndex: hasIndex ? .known(message.matchIndex) : .unknown)
    return [message.received(.appendEntriesResponse(response), from: follower, by: server)]
  }

  /// Whether the line comes from the main goroutine; heartbeats may be handled outside it.
  private static func showsState(_ line: SpeculaLine, _ name: SpeculaEventName) -> Bool {
    switch name {
    case .becomeCandidate, .becomeLeader, .handleRequestVoteRequest, .handleRequestVoteResponse,
      .advanceCommitIndex, .proposeConfigChange:
      true
    case .handleAppendEntriesRequest: line.message?.isAboutLog ?? false
    case .sendAppendEntries, .handleAppendEntriesResponse, .other: false
    }
  }

  /// Whether the commit index has dropped to 0, which implies a restart; starts have no line of their own.
  private mutating func hasRestarted(_ line: SpeculaLine, _ server: ServerID) -> Bool {
    let number = Int(server.rawValue)
    while commits.count <= number { commits.append(.zero) }
    guard let commit = line.commit.value else { return false }
    defer { commits[number] = commit }
    return commit == .zero && commits[number] > .zero && line.role == .known(.follower)
  }

  /// The vote is shown only when it is cast, because the traced state has none after a step-down within the term.
  private func observation(in line: SpeculaLine, _ name: SpeculaEventName, _ server: ServerID) -> Observation
  {
    var observation = Observation()
    observation.currentTerm = line.term
    observation.role = line.role
    observation.commitIndex = line.commit
    observation.lastLogIndex = line.lastLogIndex
    observation.lastLogTerm = line.lastLogTerm
    if name == .becomeCandidate { observation.votedFor = .known(server) }
    return observation
  }
}
