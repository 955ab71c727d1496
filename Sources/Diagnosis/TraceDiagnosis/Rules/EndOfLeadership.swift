import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// Why a leader left office.
  static let endOfLeadership = DiagnosisRule(name: "EndOfLeadership") { seen, ledger in
    for (place, elected) in zip(seen.detailedLeaderships, ledger.all(.elected)) {
      guard let end = seen.history.leaderships[place].end else { continue }
      let time = seen.time(ofEnd: end)
      let process = end.causeOfProcessEnd.flatMap { cause in
        ledger.all(.suffers, about: .server(end.server), during: Interval(at: time)).first {
          $0.says.cause == cause && (end.isGuess || !$0.isGuess)
        }
      }
      ledger.conclude(
        Proposition(.leadershipEnded, [.server(end.server)], term: end.leadership.term, count: place),
        during: Interval(time, end.successor == nil ? time : seen.time(end.lines.last)),
        from: process.asList + [elected],
        assuming: seen.doubt(about: end), lines: end.lines, fact: end)
    }
    for led in seen.history.unplacedLeaders.suffix(Thresholds.detail) {
      guard led.reason != nil || seen.isReplacedAtWitness(led) else { continue }
      ledger.conclude(
        Proposition(.leadershipEnded, [.server(led.server)], term: led.term),
        during: seen.moment(led.lines.first),
        from: [], assuming: led.doubt == nil && led.witness == nil ? nil : .ledUntilThen, lines: led.lines,
        fact: led)
    }
  }
}

extension ClusterHistory.LeadershipEnd {
  /// How the leader's process ended, if that ended the leadership.
  fileprivate var causeOfProcessEnd: Cause? {
    switch reason {
    case .killed: Cause.killed
    case .shutdown: isSeal ? Cause.sealedOnRequest : Cause.shutDown
    case .fatalError: Cause.fatalError
    default: nil
    }
  }

  /// The leader and its successor.
  fileprivate var bothLeaders: [ServerID] { [server] + successor.asList.map(\.leader) }
}

extension Observations {
  func time(ofEnd end: ClusterHistory.LeadershipEnd) -> WallTime {
    end.moment.commonLatest ?? time(end.lines.last)
  }

  /// Whether the follower that lost a leader ends its log with another one.
  fileprivate func isReplacedAtWitness(_ led: UnplacedLeader) -> Bool {
    guard led.isLost, let last = led.witness.flatMap(group.history)?.segments.last?.leader else {
      return false
    }
    return last != led.server
  }

  /// Marks the ends of leaderships and the outages that are guesses, and the shutdowns that may be seals.
  func markGuesses() {
    for i in history.leaderships.indices {
      let leadership = history.leaderships[i]
      let isGuess = leadership.end.flatMap(doubt(about:)) != nil
      let isSeal = mayOnlyBeSealed(leadership.leader, at: leadership.end.map(latestTime) ?? end)
      history.leaderships[i].end?.isSeal = isSeal
      let mayBeShutdown = isGuess && mayHideShutdown(of: leadership.leader)
      history.leaderships[i].end?.mayBeShutdown = mayBeShutdown
      history.leaderships[i].end?.isGuess = isGuess
      history.leaderships[i].outageBefore.isGuess = doubt(aboutOutageBefore: leadership) != nil
      history.finalOutage?.isGuess = isGuess
    }
  }

  /// What must be assumed for the reason of a leadership's end; nil if the logs prove it.
  func doubt(about end: ClusterHistory.LeadershipEnd) -> Assumption? {
    switch end.reason {
    case .silent: return end.isShownByPeers ? .lostWithProcess : .electionFollowsSilence
    case .quorumLost where !end.isReportedByLeader: return .electionFollowsSilence
    case .killed: if let doubt = doubt(aboutKillOfLeader: end) { return doubt }
    case .higherTerm, .quorumLost, .steppedDown: guard isNoticedAtOnce(end) else { return .noticedAtOnce }
    case .shutdown, .fatalError, .stalled: break
    case .unknown: return mayBeOwnSuccessor(end) ? .successorIsAnother : nil
    case .removed where group.history(of: end.server) == nil: return .logIsWhole
    default: return nil
    }
    return areClocksRelated(end.bothLeaders.map(Party.server)) ? nil : .clocksAgree
  }

  /// The time by which a leadership had ended; the end of the logs if that is unknown.
  private func latestTime(of end: ClusterHistory.LeadershipEnd) -> WallTime {
    end.moment.commonLatest ?? self.end
  }

  /// What must be assumed to say that a leader was killed while in office; nil if the logs prove it.
  private func doubt(aboutKillOfLeader end: ClusterHistory.LeadershipEnd) -> Assumption? {
    let all = attempts(of: .server(end.server))
    let time = latestTime(of: end)
    let place =
      !hasTimestamps
      ? all.firstIndex { $0.manner == .killed }
      : all.partitioningIndex { !($0.ended?.time).isBefore(time - Thresholds.reaction) }
    guard let place, place < all.count, case let process = all[place], process.manner == .killed else {
      return .logIsWhole
    }
    if let doubt = doubtAboutKill(of: process, end.server) { return doubt }
    let isDated = process.isCrashLogged || process.ended?.server != end.server
    guard !isDated, let successor = end.successor, successor.leader != end.server else { return nil }
    // Only the restart shows such an end, so the leader may have been replaced before it crashed.
    return self.time(process.ended?.stamp.position) <= time ? nil : .electionFollowsSilence
  }

  /// Whether the logs show that no successor was elected long before the leader stepped down.
  private func isNoticedAtOnce(_ end: ClusterHistory.LeadershipEnd) -> Bool {
    guard let successor = end.successor else {
      let time = latestTime(of: end) - Thresholds.reaction
      return evidence.hasAllLogs && coverage.logs.values.allSatisfy { $0.isComplete || $0.last.time >= time }
    }
    // Only the successor's own line shows when it was elected.
    guard let election = end.lines.last, let record = group.history(of: successor.leader),
      record.files.contains(election.file)
    else { return false }
    return end.lines.allSatisfy { time($0) - time(election) <= Thresholds.reaction }
  }

  /// Whether a leader and its successor may be one server under two names.
  private func mayBeOwnSuccessor(_ end: ClusterHistory.LeadershipEnd) -> Bool {
    guard end.successor != nil else { return true }
    let servers = end.bothLeaders
    // The writer of a file that never names itself may be the server that others name.
    if servers.contains(where: { group.symbols[$0].hasPrefix(FileServers.prefix) }) { return true }
    let names = servers.uniqued.flatMap { Set(group.symbols.everyName(of: $0)) }
    if Set(names).count < names.count { return true }
    // Without terms, only a start line shows that a log's server has no further name.
    let records = servers.compactMap { group.history(of: $0) }
    guard end.leadership.term == nil, records.count < servers.count else { return false }
    return records.contains { !$0.milestones.contains(where: \.isStart) }
  }
}
