import RaftModel
import TraceFormat

/// The states of the model that agree with "Given".
///
/// Each unknown value takes its extremes, and the values at which a handler's comparison with an input turns.
struct GivenCompletions {
  let given: GivenState
  let messages: [Message]
  let scale: CaseScale

  var all: [ServerState] {
    terms.flatMap { term in
      logs(in: term).flatMap { log -> [ServerState] in
        var state = ServerState(membership: .none)
        state.currentTerm = term
        state.log = log
        return withRoles(state).flatMap(withVotes).flatMap(withCommitIndices)
      }
    }
  }

  private var shown: ShownState { given.known.state }

  private var terms: [Term] {
    if let term = given.term.value { return [scale(term)] }
    let lowest = scale(max(given.term.lowerBound ?? .zero, given.runs.last?.term ?? .zero))
    let others = messages.compactMap(\.term.value).map { scale($0) }
    return ([lowest, lowest.next] + others + others.map(\.next)).filter { $0 >= lowest }.uniqued
  }

  private func withRoles(_ state: ServerState) -> [ServerState] {
    let possible: [Role] =
      shown.isCampaigning ? [.candidate, .preCandidate] : [.follower, .candidate, .leader]
    return (shown.role.value.map { [$0 == .learner ? .follower : $0] } ?? possible).map { role in
      var state = state
      state.role = role
      if role == .candidate || role == .preCandidate {
        let counted = role == .candidate ? given.voters : []
        state.votesGranted = ServerSet(counted.map { scale($0) }).inserting(CaseScale.own)
      }
      guard role == .leader else { return state }
      state.nextIndex = ServerTable(repeating: state.log.lastIndex.next)
      for (follower, index) in given.matches { state.matchIndex[scale(follower)] = scale(index) }
      return state
    }
  }

  private func withVotes(_ state: ServerState) -> [ServerState] {
    let hasOwnVote = state.role == .candidate || state.role == .leader
    let unknown: [ServerID?] = [nil, CaseScale.own] + messages.map { scale($0.source) }
    let known = shown.votedFor.value.map { vote in [vote.map { scale($0) }] }
    return (known ?? (hasOwnVote ? [CaseScale.own] : unknown.uniqued)).map { vote in
      var state = state
      state.votedFor = vote
      return state
    }
  }

  private func withCommitIndices(_ state: ServerState) -> [ServerState] {
    let snapshot = state.log.snapshot.position.index
    let lowest = max(scale(shown.commitIndex.lowerBound ?? .zero), snapshot)
    let highest = shown.commitIndex.isExact ? lowest : max(lowest, state.log.lastIndex)
    return [lowest, min(lowest.next, highest), highest].uniqued.map { index in
      var state = state
      state.commitIndex = index
      state.lastApplied = max(given.lastApplied.map { scale($0) } ?? index, snapshot)
      return state
    }
  }

  // MARK: Logs

  private func logs(in term: Term) -> [ServerLog] {
    let known = Int(scale(given.lastKnownIndex).rawValue)
    let reaches = messages.compactMap(\.body.reachedIndex).map { Int(scale($0).rawValue) }
    let longer = ([known + 1, scale.indices.count] + reaches).filter {
      $0 > known && $0 <= scale.indices.count
    }
    let counts = ([known] + (given.logEnd == nil ? longer : [])).uniqued
    let fillings = entryTerms(in: term)
    let lists = counts.flatMap { count in fillings.map { Array($0.prefix(count)) } }.uniqued
    return lists.flatMap { terms in
      memberships.flatMap { membership in
        configurationIndices(in: terms).map { log(terms, membership, at: $0) }
      }
    }
  }

  /// The terms of all indices: unknown ones as low as possible, as high as possible, and as the requests have them.
  private func entryTerms(in term: Term) -> [[Term]] {
    let known = scale.indices.map { index in given.term(at: index).map { scale($0) } }
    let entries =
      messages.compactMap(\.appendEntries).flatMap(\.shownEntries) + messages.compactMap(\.snapshotEnd)
    let requested = scale.indices.map { index in
      (entries.first { $0.index == index }?.term.value).map { scale($0) }
    }
    func filled(_ choose: (Int) -> Term?) -> [Term] {
      var previous = Term(1)
      return known.indices.map { place in
        let highest = known[place...].lazy.compactMap(\.self).first ?? max(term, previous)
        previous = known[place] ?? max(previous, min(choose(place) ?? previous, highest))
        return previous
      }
    }
    return [filled { _ in nil }, filled { _ in Term(.max) }, filled { requested[$0] }]
  }

  /// In a cluster that the model cannot hold, the server may be a quorum by itself, or need as many others as there are.
  private var memberships: [Membership] {
    scale.membership.map { [$0] } ?? [1, ServerSet.capacity].map { Membership(voters: ServerSet(first: $0)) }
  }

  /// The entry that carries the configuration; without a line for it, none or the last.
  private func configurationIndices(in terms: [Term]) -> [LogIndex] {
    if let index = given.configurationIndex { return [scale(index)] }
    let mayMatter = shown.role == .known(.leader) && given.configuration != nil
    return mayMatter ? [.zero, LogIndex(UInt64(terms.count))].uniqued : [.zero]
  }

  private func log(_ terms: [Term], _ membership: Membership, at configurationIndex: LogIndex) -> ServerLog {
    let compacted = min(Int(scale(given.snapshotIndex).rawValue), terms.count)
    let end = LogPosition(term: terms.prefix(compacted).last ?? .zero, index: LogIndex(UInt64(compacted)))
    let isInLog = configurationIndex > end.index && configurationIndex.rawValue <= terms.count
    let initial = isInLog ? scale.previousMembership ?? membership : membership
    var log = ServerLog(snapshot: ServerLog.SnapshotState(position: end, membership: initial))
    for term in terms.dropFirst(compacted) {
      let isConfiguration = log.lastIndex.next == configurationIndex
      log.append(
        isConfiguration ? .membership(term: term, membership) : .command(term: term, from: CaseScale.own))
    }
    return log
  }
}

extension Message {
  fileprivate var snapshotEnd: LogEntry? {
    guard case .installSnapshotRequest(let request) = body else { return nil }
    return LogEntry(index: request.snapshot.lastIncludedIndex, term: request.snapshot.lastIncludedTerm)
  }
}
