import TraceCore

extension Rule {
  /// Why a leader left office.
  static let endOfLeadership = Rule(name: "EndOfLeadership") { seen, ledger in
    for (place, elected) in zip(seen.detailedLeaderships, ledger.all(.elected)) {
      guard let end = seen.history.leaderships[place].end else { continue }
      let time = end.moment.commonLatest ?? seen.time(end.lines.last)
      let manner =
        [EndReason.killed: Cause.killed, .shutdown: .shutDown, .fatalError: .fatalError][end.reason] ?? nil
      let process =
        manner == nil
        ? nil
        : ledger.all(.suffers, about: .server(end.server), during: Interval(at: time)).first {
          $0.says.cause == manner && (end.isGuess || !$0.isGuess)
        }
      ledger.conclude(
        Proposition(.leadershipEnded, [.server(end.server)], term: end.leadership.term, count: place),
        during: Interval(time, end.successor == nil ? time : seen.time(end.lines.last)),
        from: process.asList + [elected],
        assuming: seen.doubt(about: end), lines: end.lines, fact: end)
    }
    for led in seen.history.unplacedLeaders.suffix(Thresholds.detail) {
      let successor = led.witness.flatMap(seen.group.history)?.segments.last?.leader
      guard led.reason != nil || led.isLost && successor ?? led.server != led.server else { continue }
      ledger.conclude(
        Proposition(.leadershipEnded, [.server(led.server)], term: led.term),
        during: seen.moment(led.lines.first),
        from: [], assuming: led.doubt == nil && led.witness == nil ? nil : .ledUntilThen, lines: led.lines,
        fact: led)
    }
  }
}

extension Observations {
  /// Marks the ends of leaderships and the outages that are guesses, and the shutdowns that may be seals.
  func markGuesses() {
    for i in history.leaderships.indices {
      let leadership = history.leaderships[i]
      let isGuess = leadership.end.flatMap(doubt) != nil
      let isSeal = mayOnlyBeSealed(leadership.leader, at: leadership.end?.moment.commonLatest ?? end)
      history.leaderships[i].end?.isSeal = isSeal
      history.leaderships[i].end?.isGuess = isGuess
      history.leaderships[i].outageBefore.isGuess = doubt(aboutOutageBefore: leadership) != nil
      history.finalOutage?.isGuess = isGuess
    }
  }

  /// What must be assumed for the reason of a leadership's end; nil if the logs prove it.
  func doubt(about end: ClusterHistory.LeadershipEnd) -> Assumption? {
    let servers = [end.server] + end.successor.asList.map(\.leader)
    switch end.reason {
    case .silent: return end.isShownByPeers ? .lostWithProcess : .electionFollowsSilence
    case .quorumLost where !end.isReportedByLeader: return .electionFollowsSilence
    case .killed:
      let (all, time) = (evidence.processes[end.server] ?? [], end.moment.commonLatest ?? self.end)
      let place =
        !hasTimestamps
        ? all.firstIndex { $0.manner == .killed }
        : all.partitioningIndex { $0.ended?.time ?? .distantFuture >= time - Thresholds.reaction }
      guard let place, place < all.count, all[place].manner == .killed else { return .logIsWhole }
      if let doubt = doubtAboutKill(of: all[place], end.server) { return doubt }
      // Only the restart shows such an end, so the leader may have been replaced before it crashed.
      let isDated = all[place].isCrashLogged || all[place].ended?.server != end.server
      guard
        isDated || end.successor?.leader ?? end.server == end.server
          || self.time(all[place].ended?.stamp.position) <= time
      else { return .electionFollowsSilence }
    case .higherTerm, .quorumLost, .steppedDown:
      // Only the successor's own line shows that it was not elected long before the leader noticed.
      let time = (end.moment.commonLatest ?? self.end) - Thresholds.reaction
      let isCovered =
        evidence.hasAllLogs && coverage.logs.values.allSatisfy { $0.isComplete || $0.last.time >= time }
      if end.successor == nil, !isCovered { return .noticedAtOnce }
      if let next = end.successor?.leader,
        group.history(of: next)?.files.contains(where: { $0 == end.lines.last?.file }) != true
      {
        return .noticedAtOnce
      }
      let elected = self.time(end.lines.last)
      if end.successor != nil,
        end.lines.contains(where: { self.time($0) - elected > Thresholds.reaction })
      {
        return .noticedAtOnce
      }
    case .shutdown, .fatalError, .stalled: break
    case .unknown:
      // The writer of a file that never names itself may be the server that others name.
      let names = servers.uniqued.flatMap { Set(group.symbols.everyName(of: $0)) }
      let mayBeOne =
        end.successor == nil || servers.contains { group.symbols[$0].hasPrefix(FileServers.prefix) }
        || Set(names).count < names.count
      // Without terms, only a start line shows that a log's server has no further name.
      let lacksName =
        end.leadership.term == nil && servers.contains { group.history(of: $0) == nil }
        && servers.contains { group.history(of: $0)?.milestones.contains(where: \.isStart) == false }
      return mayBeOne || lacksName ? .successorIsAnother : nil
    case .removed where group.history(of: end.server) == nil: return .logIsWhole
    default: return nil
    }
    return areClocksRelated(servers.map(Party.server)) ? nil : .clocksAgree
  }
}
