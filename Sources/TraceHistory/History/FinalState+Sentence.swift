import TraceCore

extension ClusterHistory {
  /// Whether every server that has a log was shut down, as at the end of a test.
  package var hasShutDown: Bool {
    let logged = servers.filter { !$0.files.isEmpty && $0.state != .removed }
    return logged.count > 1 && logged.allSatisfy { $0.processes.last?.end?.manner == .shutdown }
  }

  /// Whether a client can write when the logs end; nil if the logs do not show it.
  package var acceptsWrites: Bool? {
    if finalState.hasLeader == false || finalState.refusesWrites { return false }
    return finalState.hasLeader == true && finalState.toleratedFailures ?? -1 >= 0 ? true : nil
  }

  package mutating func countToleratedFailures() {
    let states = finalState.voters?.map { server($0)?.state ?? .unknown } ?? [.unknown]
    guard !states.contains(.unknown) else { return }
    finalState.toleratedFailures = states.count { $0 == .up } - Quorum.majority(of: states.count)
  }

  /// Who leads when the logs end, who is missing, and whether writes are possible; nil if the logs show none of that.
  ///
  /// - Parameter isLive: whether the logs are still growing.
  package func finalSentences(_ words: any Wording, isLive: Bool = false) -> String? {
    if isReplaced { return "A later lifetime of the cluster has replaced this one." }
    let when =
      isLive ? "Now" : servers.count { !$0.files.isEmpty } == 1 ? "When the log ends," : "When the logs end,"
    if hasShutDown { return "\(when) all servers have shut down." }
    let clauses = leaderClause(words).asList + absenceClauses(words)
    guard !clauses.isEmpty else { return nil }
    return "\(when) \(words.list(clauses, "and"))." + (margin(words).map { " \($0)" } ?? "")
  }

  private func leaderClause(_ words: any Wording) -> String? {
    if let leader = finalState.leader, server(leader.leader)?.files.isEmpty != false {
      return "the last known leader is \(words.name(leader.leader))"
        + (leader.term.map { " (term \($0))" } ?? "")
    }
    if let leader = finalState.leader {
      return "\(words.name(leader.leader)) leads" + (leader.term.map { " term \($0)" } ?? "")
    }
    if finalState.hasLeader == false { return "there is no leader" }
    let candidates = finalState.candidates
    if candidates.isEmpty, let leader = finalState.followedLeader {
      return "the last known leader is \(words.name(leader))"
    }
    if candidates.isEmpty {
      return finalState.contestedTerm.map { "the election for term \($0) has no known winner" }
    }
    return "\(words.few(candidates)) \(candidates.count == 1 ? "is" : "are") asking for votes"
  }

  private func absenceClauses(_ words: any Wording) -> [String] {
    [Server.State.down, .unreachable, .failing, .removed].compactMap { state in
      let own = servers.filter { $0.state == state }.map(\.id)
      return own.isEmpty ? nil : "\(words.few(own)) \(own.count == 1 ? "is" : "are") \(state.rawValue)"
    }
  }

  private func margin(_ words: any Wording) -> String? {
    guard let acceptsWrites else { return nil }
    guard finalState.hasLeader == true else { return "No writes are possible." }
    let writes = acceptsWrites ? "Writes are possible" : "Writes are refused"
    switch finalState.toleratedFailures {
    case 0?: return "\(writes), \(acceptsWrites ? "but" : "and") one more failure stops the cluster."
    case let count? where count > 0 && acceptsWrites:
      return "\(writes), and the cluster survives \(words.count(count, "failure"))."
    default: return "\(writes)."
    }
  }
}
