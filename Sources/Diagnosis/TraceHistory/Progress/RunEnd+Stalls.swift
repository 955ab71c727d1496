import TraceEvents

/// The facts that describe the steps which are due.
extension RunEnd {
  /// One fact for each waiting server, the earliest first.
  func stalls(_ waiting: [(place: Int, wait: Wait)]) -> [ProgressFailure] {
    var stalls = waiting.map { stall($0.wait, at: $0.place) }
    stalls.sort { ($0.lines[0], $0.server) < ($1.lines[0], $1.server) }
    let all = stalls.map(\.server).sorted()
    for i in stalls.indices {
      stalls[i].rank = i
      stalls[i].waiting = all
    }
    return stalls
  }

  func stall(_ wait: Wait, at place: Int) -> ProgressFailure {
    let own = servers[place]
    let evidence = evidence(of: wait, at: place)
    let leader = servers[steps.leader ?? place]
    var stall = ProgressFailure(
      .applyStalled, of: own.server, in: own.term, count: evidence.count, duration: evidence.length,
      lines: [wait.since.position] + evidence.last.asList)
    var due: LogIndex?
    switch wait.kind {
    case .elect: stall.kind = .noElectionStarted
    case .copy, .copyFromAnyLeader:
      stall.kind = .entryNotCopied
      stall.peer = leader.server
      due = leader.lastIndex
      stall.logs = [own.logEnd, leader.logEnd].compactMap { $0 }
      stall.nextIndex = own.progress?.nextIndex.value
    case .commit:
      let holders = servers.indices.filter { steps.isHolder($0) }.map { servers[$0] }
      stall.kind = .entryNotCommitted
      due = holders.compactMap(\.lastIndex).min()
      stall.voters = holders.map(\.server).sorted()
      stall.isQuorumMatched = isQuorumMatched
    case .learn:
      stall.kind = .commitNotLearned
      stall.peer = leader.server
      due = leader.commit.map { min($0, own.lastIndex ?? $0) }
      stall.peerLastIndex = own.lastIndex
    case .apply: due = own.commit
    }
    let asked = wait.kind == .commit ? servers.compactMap { $0.wait(.commit) } : [wait]
    stall.isConnected = asked.contains { $0.replies >= Self.patience }
    stall.indices = [wait.index, due ?? wait.index.next]
    return stall
  }

  /// The servers that never released their lock, the earliest first.
  var heldLocks: [ProgressFailure] {
    var stalls = servers.compactMap { own -> ProgressFailure? in
      guard let lock = own.heldLock else { return nil }
      return ProgressFailure(
        .lockHeld, of: own.server, in: lock.term, duration: lock.duration, lines: [lock.line])
    }
    stalls.sort { $0.lines[0] < $1.lines[0] }
    for i in stalls.indices { stalls[i].rank = i }
    return stalls
  }

  /// The elections since the last leader; nil if there were none.
  var electionStall: ProgressFailure? {
    let elections = steps.elections
    let later = servers.filter { $0.term > elections.ledTerm }
    let campaigned = elections.candidates
    let candidates = later.filter { campaigned.contains($0.server) }
    guard let lines = elections.lines, let latest = candidates.max(by: { $0.term < $1.term }) else {
      return nil
    }
    var stall = ProgressFailure(
      .noLeaderElected, of: latest.server, in: later.map(\.term).max() ?? latest.term,
      count: Int(clamping: (later.map(\.term).max() ?? latest.term).rawValue - elections.ledTerm.rawValue),
      duration: lines.first.position.file == lines.last.position.file ? lines.length : nil, lines: lines.lines
    )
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
    return stall
  }
}

extension Standing {
  fileprivate var logEnd: LogPosition? {
    guard let lastIndex, let lastTerm else { return nil }
    return LogPosition(term: lastTerm, index: lastIndex)
  }
}
