import TraceEvents

extension SpecServer {
  /// Whether the volatile state, and at most the vote besides, has returned to its initial values, as in a restart (Raft Figure 2).
  ///
  /// A commit index that drops to 0 also implies a restart, whatever the initial state was.
  func forgets(what earlier: SpecServer, asIn first: SpecServer) -> Bool {
    guard role.value.mayEqual(.follower), currentTerm == earlier.currentTerm,
      votedFor == earlier.votedFor || votedFor == .known(nil), log == earlier.log,
      snapshot == earlier.snapshot
    else { return false }
    if commitIndex == .known(.zero), commitIndex != earlier.commitIndex { return true }
    // A step in which only the role changes may as well be a step-down.
    var steppedDown = earlier
    steppedDown.role = role
    if self == steppedDown { return false }
    return volatile == first.volatile && volatile != Volatile() && commitIndex == first.commitIndex
      && lastApplied == first.lastApplied
      && (earlier.role.value.isKnownToDiffer(from: .follower) || commitIndex != earlier.commitIndex
        || votedFor != earlier.votedFor)
  }

  /// Whether the server has no new term, vote, entry, commit or office.
  func gainsNothing(over earlier: SpecServer) -> Bool {
    let keepsVote =
      votedFor == earlier.votedFor || votedFor == .known(nil) || currentTerm != earlier.currentTerm
    let hasNewEntry = log?.entries.contains { earlier.log?[$0.index] != $0 } == true
    return keepsVote && (!hasNewEntry || !isLogDurable) && (role == earlier.role || !hasCampaigned)
      && !earlier.currentTerm.isBelow(currentTerm) && !earlier.commitIndex.isBelow(commitIndex)
  }

  /// Whether the step is legal only as a restart.
  func losesWhatOnlyRestartMay(since earlier: SpecServer, asIn first: SpecServer) -> Bool {
    guard role != .known(.leader) else { return false }
    let isReset = [first.commitIndex, .known(.zero), snapshot.map(\.index)].contains(commitIndex)
    if commitIndex.isBelow(earlier.commitIndex),
      isReset || !isLogDurable || role != earlier.role && currentTerm == earlier.currentTerm
    {
      return true
    }
    if lastApplied.isBelow(earlier.lastApplied) { return true }
    return !isLogDurable && (currentTerm != earlier.currentTerm || votedFor != earlier.votedFor)
  }

  /// Whether the server has counted a new vote or a higher match index of a peer, in the same term and role.
  func counts(more earlier: SpecServer, except own: String) -> Bool {
    guard currentTerm == earlier.currentTerm, role == earlier.role else { return false }
    let voters = (volatile.votesGranted?.elements ?? []).compactMap(\.name)
    if voters.contains(where: { $0 != own && !earlier.hasVote(of: $0) }) { return true }
    guard role == .known(.leader), let matches = volatile.matchIndex?.pairs else { return false }
    return matches.contains { pair in
      guard let name = pair.key.serverName, name != own, let new = pair.value.integer,
        let old = earlier.match(of: name)
      else { return false }
      return new > old
    }
  }

  /// Whether a candidate has counted a vote; true if the state does not show votes.
  func hasVote(of voter: String) -> Bool {
    guard let elements = volatile.votesGranted?.elements else { return true }
    return elements.contains { $0.name == voter }
  }

  /// A leader's match index for a server, in the specification's numbering.
  func match(of server: String) -> Int64? {
    volatile.matchIndex?.pairs?.first { $0.key.serverName == server }?.value.integer
  }
}

extension Observed where Value: Comparable {
  /// Whether both are known, and this is the lower.
  func isBelow(_ other: Self) -> Bool {
    guard let own = value, let other = other.value else { return false }
    return own < other
  }
}
