import TraceCore

/// Copies what the ledger states into the history, which is the public form of these claims.
extension ClusterHistory {
  mutating func take(_ ledger: Ledger, _ seen: Observations) {
    for i in leaderships.indices {
      // The first change copies all leaderships, which the observations share.
      let graded = seen.graded(leaderships[i])
      guard
        graded.end?.isGuess != leaderships[i].end?.isGuess
          || graded.outage.isGuess != leaderships[i].outageBefore.isGuess
      else { continue }
      (leaderships[i].end, leaderships[i].outageBefore) = graded
    }
    finalOutage?.isGuess = leaderships.last?.end?.isGuess == true
    let duplicates = Set(seen.startsOfDuplicates.map(\.line))
    for i in servers.indices {
      servers[i].takeProcesses(ledger, seen)
      servers[i].removeProcesses(from: duplicates)
      servers[i].takeState(ledger, seen)
    }
    restarts.removeAll { $0.lines.contains(where: duplicates.contains) }
    shortages = ledger.all(.bareMajority, .noQuorum).sorted { $0.id < $1.id }.compactMap {
      $0.fact as? VoterShortage
    }
    let none = ledger.current(.noLeader).first
    for i in ongoingElections.indices { ongoingElections[i].isWholeCluster = none?.isGuess == false }
    takeFinalState(ledger, seen)
  }

  private mutating func takeFinalState(_ ledger: Ledger, _ seen: Observations) {
    var state = finalState
    if let voters = ledger.current(.voters).first {
      state.voters = voters.says.subjects.compactMap(\.server)
      if voters.isGuess { state.guesses.insert(.voters) }
    }
    if let claim = ledger.current(.leads, .noLeader).first, claim.kind == .noLeader || seen.incumbent != nil {
      (state.leader, state.hasLeader) = (
        claim.kind == .leads ? seen.incumbent?.reference : nil, claim.kind == .leads
      )
      if claim.isGuess { state.guesses.insert(.leader) }
    }
    let writes = ledger.current(.refusesWrites, .noQuorum, .noLeader, .acceptsWrites)
    if let claim = writes.first(where: { !$0.isGuess }) ?? writes.first {
      state.acceptsWrites = claim.kind == .acceptsWrites
      if claim.isGuess { state.guesses.insert(.writes) }
    }
    state.refusesWrites = writes.contains { $0.kind == .refusesWrites }
    state.candidates = ledger.current(.lacksLeader).compactMap(\.subject?.server).filter {
      seen.group.history(of: $0)?.segments.last?.isCampaigning == true
    }
    if let voters = state.voters?.compactMap(server), !voters.contains(where: { $0.state == .unknown }) {
      state.toleratedFailures = voters.count { $0.state == .up } - Quorum.majority(of: voters.count)
      if state.guesses.contains(.voters) || voters.contains(where: \.isStateGuess) {
        state.guesses.insert(.toleratedFailures)
      }
    }
    let logged = servers.filter { !$0.files.isEmpty && $0.state != .removed }
    state.hasShutDown =
      logged.count > 1 && seen.evidence.hasAllLogs
      && logged.allSatisfy { $0.state == .down && $0.processes.last?.end?.manner == .shutdown }
    finalState = state
  }
}

extension ClusterHistory.Server {
  fileprivate mutating func takeProcesses(_ ledger: Ledger, _ seen: Observations) {
    guard let lifetimes = seen.evidence.lifetimes[id], let last = lifetimes.last else { return }
    for i in lifetimes.indices where lifetimes[i].manner == .killed {
      processes[i].end?.isGuess = seen.doubtAboutKill(of: lifetimes[i], id) != nil
    }
    guard let line = last.ended?.stamp.position, !seen.isReplaced else { return }
    let down = ledger.all(.down).last { $0.subject == .server(id) && $0.lines.contains(line) }
    if down == nil, last.isShownByPeers {
      processes[processes.count - 1].end = nil
    } else if let sign = down.flatMap({ ledger.premises(of: $0).first { $0.kind == .runs } }) {
      processes.append(ClusterHistory.Process(start: sign.lines.first, end: nil))
    }
  }

  /// Removes the processes that may be those of another server with this ID, and the end that they implied.
  fileprivate mutating func removeProcesses(from starts: Set<SourcePosition>) {
    guard let i = processes.firstIndex(where: { $0.start.map(starts.contains) == true }), i > 0 else {
      return
    }
    processes.removeSubrange(i...)
    processes[i - 1].end = nil
  }

  fileprivate mutating func takeState(_ ledger: Ledger, _ seen: Observations) {
    let states: [Proposition.Kind: State] = [
      .removed: .removed, .down: .down, .unreachable: .unreachable, .failing: .failing, .cannotJoin: .failing,
      .runs: .up,
    ]
    let leads = !ledger.current(.leads, about: .server(id)).isEmpty
    let claims = ledger.current(
      .removed, .down, .unreachable, .failing, .cannotJoin, .runs, about: .server(id))
    guard let claim = claims.first(where: { !leads || $0.kind == .runs }) else { return }
    // The claim is only that the server logs errors, and the state adds that they keep it from working.
    (state, isStateGuess) = (states[claim.kind] ?? .unknown, claim.isGuess || claim.kind == .failing)
    guard state != .up else { return }
    stateLine = claim.lines.first ?? ledger.derivation(of: [claim]).last { $0.fact is Problem }?.lines.last
    guard state == .down || state == .unreachable else { return }
    lastError =
      seen.group.servers.lazy.compactMap { [id] record in
        record.troubles.last { $0.trouble == .peerUnreachable && $0.peer == id && $0.detail != nil }?.detail
      }.first
  }
}
