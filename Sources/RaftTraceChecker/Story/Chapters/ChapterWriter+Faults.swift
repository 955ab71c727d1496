import SafetyRules

/// The faults that lines show, and the returns from them.
extension ChapterWriter {
  mutating func stop(_ server: ServerID, by fault: ChapterFact.Fault, at line: SourcePosition) {
    guard !self[server].isDown else { return }
    suffer(fault, server, at: line)
    self[server].isDown = true
  }

  /// Tells which servers the cut links now keep from a majority, and which they no longer do.
  mutating func findPartitions(at line: SourcePosition) {
    // A test also cuts off a server in order to stop it.
    let next = steps.all[order...].first { if case .link = $0.kind { false } else { true } }
    for server in servers {
      self[server].isCutOff = isCutOff(server)
      let isAboutToStop = next?.server == server && next?.isFault == true && self[server].isCutOff
      if !isAboutToStop { tellPartition(of: server, at: line) }
    }
  }

  private func isCutOff(_ server: ServerID) -> Bool {
    guard !network.cutLinks.isEmpty else { return false }
    let configuration = (members ?? self[server].members.current).flatMap { record.configurations[$0] }
    let voters = configuration?.voters.map(symbols.canonical) ?? servers
    return network.cutsOff(server, among: voters) { servers.contains($0) && self[$0].isDown }
  }

  /// Says that a running server is cut off, or that any is connected again, if that is news.
  mutating func tellPartition(of server: ServerID, at line: SourcePosition) {
    let course = self[server]
    guard course.state != nil, course.isCutOff != course.isToldCutOff, !(course.isDown && course.isCutOff)
    else { return }
    self[server].isToldCutOff = course.isCutOff
    guard !course.isCutOff else { return suffer(.partition, server, at: line) }
    tellReturn(.isReconnected, of: server, at: line)
    awaitCatchUp(of: server)
  }

  /// Takes the first state of a process.
  mutating func start(_ server: ServerID, in state: RecordedState) {
    let course = self[server]
    let hasRun = course.isDown || course.state.map { $0.isRestart || $0.term > .zero } == true
    if hasRun {
      if !course.isDown { self[server].episode = newEpisode() }
      let lacking = course.state.flatMap { state.statesLog ? Self.droppedEntries(from: $0, to: state) : nil }
      tellReturn(
        .restarts(isCertain: state.deed != .mayStart, lacking: lacking), of: server, at: state.position)
    } else if leader != nil {
      self[server].episode = newEpisode()
      tell(.starts, of: server, at: state.position)
      facts[facts.count - 1].episode = self[server].episode
    }
    self[server].state = state
    self[server].isDown = false
    self[server].untold = nil
    _ = self[server].members.follow(state)
    if leader == nil, state.commitIndex > committed.index {
      committed = CommittedEntry(index: state.commitIndex, term: state.log.term(at: state.commitIndex))
    }
    awaitCatchUp(of: server)
  }

  private mutating func suffer(_ fault: ChapterFact.Fault, _ server: ServerID, at line: SourcePosition) {
    let hitsLeader = server == leader?.server && self[server].state?.leads == true
    if isRepeated(.suffers(fault), by: server) {
      self[server].episode = facts[facts.count - 1].episode
      facts[facts.count - 1].servers.append(server)
      prolongLastFact()
    } else {
      let isDuringPartition = fault != .partition && self[server].isToldCutOff
      if !isDuringPartition { self[server].episode = newEpisode() }
      tell(.suffers(fault), of: server, at: line)
    }
    if hitsLeader { facts[facts.count - 1].hitsLeader = true }
  }

  private mutating func tellReturn(_ kind: ChapterFact.Kind, of server: ServerID, at line: SourcePosition) {
    if kind == .restarts(isCertain: true, lacking: nil), hasJustStopped(server) {
      facts[facts.count - 1].isUndone = true
      return prolongLastFact()
    }
    guard isRepeated(kind, by: server), facts[facts.count - 1].episode == self[server].episode else {
      return tell(kind, of: server, at: line)
    }
    facts[facts.count - 1].servers.append(server)
    prolongLastFact()
  }

  private mutating func prolongLastFact() {
    facts[facts.count - 1].laterOrder = order
    awaitsWinner = false
  }

  private func hasJustStopped(_ server: ServerID) -> Bool {
    guard self[server].isDown, openCommit == nil, let last = facts.last else { return false }
    return last.servers == [server] && last.fault != nil && last.fault != .partition && !last.isUndone
  }

  /// Whether the latest fact says the same of other servers.
  private func isRepeated(_ kind: ChapterFact.Kind, by server: ServerID) -> Bool {
    guard openCommit == nil, let last = facts.last, last.order > branches.latestAppend else { return false }
    return last.kind == kind && !last.servers.contains(server) && !last.isUndone
  }

  mutating func newEpisode() -> Int {
    episodeCount += 1
    return episodeCount
  }
}
