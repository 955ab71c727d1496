import TraceEvents

/// The states between the calls of an atomic action, which a model checker does not print.
extension SpecServer {
  /// The state in which the server sends a message, in a step that ends in `final`.
  ///
  /// A campaign and new entries precede the requests. An election, a commit and a step-down follow the responses.
  func sending(_ message: Message, before final: SpecServer) -> SpecServer {
    switch message.body {
    case .requestVoteRequest: campaigning(with: message, before: final)
    case .appendEntriesRequest(let request): replicating(request, before: final)
    case .installSnapshotRequest: final.role == .known(.leader) ? final : self
    case .preVoteRequest, .timeoutNow, .readIndexRequest: self
    case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse,
      .readIndexResponse:
      final
    }
  }

  /// The server with the term, role, vote and leader of another state.
  func withElectionState(of other: SpecServer) -> SpecServer {
    var server = self
    server.currentTerm = other.currentTerm
    server.role = other.role
    server.votedFor = other.votedFor
    server.leader = other.leader
    return server
  }

  private func campaigning(with request: Message, before final: SpecServer) -> SpecServer {
    if final.role == .known(.candidate) { return withElectionState(of: final) }
    guard let own = currentTerm.value, let last = final.currentTerm.value else { return self }
    let term = request.term.value ?? (role == .known(.candidate) ? own : own.next)
    guard own < term, term <= last else { return self }
    var candidate = self
    candidate.currentTerm = .known(term)
    candidate.role = role.map { _ in .candidate }
    candidate.votedFor = term == last ? final.votedFor : .unknown
    candidate.leader = .unknown
    return candidate
  }

  private func replicating(_ request: AppendEntriesRequest, before final: SpecServer) -> SpecServer {
    var leader = final.role == .known(.leader) ? withElectionState(of: final) : self
    let keepsEntries = final.log?.entries.starts(with: log?.entries ?? []) == true
    if keepsEntries { leader.log = final.log }
    if let sent = request.leaderCommit.value, let own = commitIndex.value, let last = final.commitIndex.value
    {
      leader.commitIndex = .known(max(own, min(sent, last)))
    }
    return leader
  }
}
