/// A property of Figure 3 that a step of the search violates.
enum SearchDamage {
  case electionSafety
  case leaderAppendOnly
  case logMatching
  case leaderCompleteness
  case stateMachineSafety

  /// What a step does to a state that has no damage yet.
  static func done(by step: SearchStep, at i: Int, in state: SearchState) -> SearchDamage? {
    let server = state.servers[i]
    return switch step {
    case .enter, .enterTogether, .vote, .stepDown: nil
    case .takeOffice: ofElecting(server, in: state)
    case .append(let term): ofStoring(server.log.appending(term), in: state)
    case .remove: server.isLeader ? .leaderAppendOnly : nil
    case .commit(let index): ofCommitting(server.log.prefix(index), term: server.term, in: state)
    }
  }

  private static func ofElecting(_ server: SearchServer, in state: SearchState) -> SearchDamage? {
    if state.terms[server.term].hasLeader, !server.hasLedItsTerm { return .electionSafety }
    let committedEarlier = state.terms[server.term - 1].committed
    return server.log.starts(with: committedEarlier) ? nil : .leaderCompleteness
  }

  private static func ofStoring(_ log: PackedLog, in state: SearchState) -> SearchDamage? {
    let logsMatch = state.servers.allSatisfy { other in
      other.log.starts(with: log.prefix(log.lastIndex(sharedWith: other.log)))
    }
    return logsMatch ? nil : .logMatching
  }

  private static func ofCommitting(_ log: PackedLog, term: Int, in state: SearchState) -> SearchDamage? {
    let committed = state.terms[state.terms.count - 1].committed
    guard log.starts(with: committed.prefix(log.count)) else { return .stateMachineSafety }
    let laterLeaderLacksIt = state.terms[(term + 1)...].contains {
      $0.hasLeader && !$0.leaderLog.starts(with: log)
    }
    return laterLeaderLacksIt ? .leaderCompleteness : nil
  }
}
