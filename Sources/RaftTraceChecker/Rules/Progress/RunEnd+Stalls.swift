/// The findings that describe the steps which are due.
extension RunEnd {
  /// One finding for each waiting server, the earliest first.
  func stalls(_ waiting: [Waiting]) -> [Finding] {
    var found = waiting.map { finding($0.wait, at: $0.place) }.earliestFirst(numbers)
    let all = found.map(\.stall.server).sorted()
    for i in found.indices { found[i].stall.waiting = all }
    return found
  }

  private func finding(_ wait: Wait, at place: Int) -> Finding {
    let own = servers[place]
    let evidence = evidence(of: wait, at: place)
    let leader = servers[steps.leader ?? place]
    var stall = Stall(
      .applyStalled, of: own.server, in: own.term, count: evidence.count, duration: evidence.length)
    var due: LogIndex?
    switch wait.kind {
    case .elect: preconditionFailure("a vacancy is judged for all servers together")
    case .copy, .copyFromAnyLeader:
      let logs = [own.logEnd, leader.logEnd].compactMap { $0 }
      stall.kind = .entryNotCopied(logs: logs, nextIndex: own.progress?.nextIndex.value)
      stall.peer = leader.server
      due = leader.lastIndex
    case .commit:
      let holders = servers.indices.filter { steps.isHolder($0) }.map { servers[$0] }
      stall.kind = .entryNotCommitted(isQuorumMatched: isQuorumMatched)
      due = holders.compactMap(\.lastIndex).min()
      stall.voters = holders.map(\.server).sorted()
    case .learn:
      stall.kind = .commitNotLearned(showsLog: own.lastIndex != nil)
      stall.peer = leader.server
      due = leader.commit.map { min($0, own.lastIndex ?? $0) }
    case .apply: due = own.commit
    }
    let asked = wait.kind == .commit ? servers.compactMap { $0.wait(.commit) } : [wait]
    stall.isConnected = asked.contains { $0.replies >= Self.patience }
    stall.indices = [wait.index, due ?? wait.index.next]
    return Finding(stall, citing: [wait.since] + evidence.last.asList)
  }

  /// The servers that never released their lock, the earliest first.
  var heldLocks: [Finding] {
    servers.compactMap { own in
      own.heldLock.map { lock in
        Finding(
          Stall(.lockHeld, of: own.server, in: lock.line.term, duration: lock.duration), citing: [lock.line])
      }
    }.earliestFirst(numbers)
  }

  /// The elections since the last leader; nil if there were none.
  var electionStall: Finding? {
    let elections = steps.elections
    let later = servers.filter { $0.term > elections.ledTerm }
    let campaigned = elections.candidates
    let candidates = later.filter { campaigned.contains($0.server) }
    guard let lines = elections.lines, let latest = candidates.max(by: { $0.term < $1.term }) else {
      return nil
    }
    let term = later.map(\.term).max() ?? latest.term
    let hasOneClock = lines.first.position.file == lines.last.position.file
    var stall = Stall(
      .noLeaderElected, of: latest.server, in: term,
      count: Int(clamping: term.rawValue - elections.ledTerm.rawValue),
      duration: hasOneClock ? lines.length : nil)
    stall.voters = later.map(\.server).sorted()
    stall.waiting = candidates.map(\.server).sorted()
    let idle = later.filter { server in
      candidates.allSatisfy { candidate in
        guard let own = server.logEnd, let other = candidate.logEnd else { return false }
        return own > other
      }
    }
    // A few elections may pass before any server's timer fires.
    if stall.count >= Self.patience { stall.peer = idle.max { $0.term < $1.term }?.server }
    return Finding(stall, citing: lines.ends)
  }
}

extension ServerProgress {
  fileprivate var logEnd: LogPosition? {
    guard let lastIndex, let lastTerm else { return nil }
    return LogPosition(term: lastTerm, index: lastIndex)
  }
}
