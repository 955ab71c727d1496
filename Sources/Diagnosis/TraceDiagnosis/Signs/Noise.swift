import LoggedErrors
import TraceEvents
import TraceHistory

/// Recognizes the errors that healthy servers log while they start, join, shut down or leave.
struct Noise {
  let seen: Observations

  func contains(_ problem: Problem) -> Bool {
    if problem.isFatal { return isFromUnknownProcess(problem) }
    guard problem.cause != Cause.memberRemoved else { return false }
    if isCausedByEarlierSession(problem) || isJoinOfMember(problem) { return true }
    if problem.cause?.measure == .request, isDuringDefragmentation(problem) { return true }
    if problem.isUnrepaired { return involvesFormerMember(problem) }
    if problem.cause == nil {
      // A log viewer puts the level on a line of its own.
      if ["error", "warning"].contains(problem.text.lowercased()) { return true }
      return problem.level <= .warning && (isNotice(problem) || isDuringShutdown(problem))
    }
    if problem.effect.isAboutLink {
      return isDuringShutdown(problem) || precedesJoin(problem) || isDuringStartup(problem)
        || involvesFormerMember(problem)
    }
    return problem.effect == .excludes && isDuringShutdown(problem)
  }

  /// Whether a lack of a quorum or a leader only accompanies the start of its server, or the shutdown of the cluster.
  func contains(fact: any Fact) -> Bool {
    guard let first = fact.lines.first, let last = fact.lines.last else { return false }
    let record = fact.subject.flatMap(seen.group.history)
    if let record, awaitsPeers(record, from: first, to: last) { return true }
    return endsWithCluster(record, from: first)
  }

  /// A server's signs without its noise.
  ///
  /// - Parameter problems: the noise among its problems, whose lines a mapping may have read too.
  func removed(from signs: [Sign], of record: ServerRecord, like problems: [Problem]) -> [Sign] {
    let start = seen.evidence.attempts[record.server]?.first?.start?.stamp
    return signs.filter { sign in
      if sign.mayAwaitPeers,
        (start?.duration(to: sign.last)).isAtMost(Thresholds.retry),
        awaitsPeers(record, from: sign.first.position, to: sign.last.position)
      {
        return false
      }
      guard sign.trouble == .peerUnreachable else { return true }
      let begin = seen.time(sign.first, of: record.server)
      let end = seen.time(sign.last, of: record.server)
      if sign.symptom == .harmless { return false }
      if seen.departures[record.server]?.explain(sign.symptom, during: sign.period) == true { return false }
      return !problems.contains { noise in
        guard noise.effect.isAboutLink, noise.culprit?.server == sign.peer else { return false }
        return begin >= noise.interval.begin - Thresholds.jitter
          && end <= noise.interval.end + Thresholds.jitter
      }
    }
  }

  /// Whether requests were slow only while their server defragmented its database, which blocks them.
  private func isDuringDefragmentation(_ problem: Problem) -> Bool {
    let ends = seen.errors.defragmentations.filter { $0.party == problem.reporter }.map(\.end.time)
    return !problem.delays.isEmpty
      && problem.delays.allSatisfy { delay in
        ends.contains { (delay.end - $0).magnitude <= Thresholds.reaction }
      }
  }

  /// Whether a server that already had a leader failed to reach a join address, which need not be that of a member.
  private func isJoinOfMember(_ problem: Problem) -> Bool {
    let isAboutStranger = problem.effect.isAboutLink && problem.culprit?.server == nil
    guard problem.cause == Cause.joinFailed || isAboutStranger && problem.text.lowercased().contains("join")
    else { return false }
    let start = seen.startTimes(of: problem.reporter).last { $0 <= problem.interval.end } ?? .distantPast
    let isAlone = seen.history.finalState.voters?.count == 1
    let hasLostState = seen.errors.problems.contains {
      $0.effect == .empty && $0.reporter == problem.reporter && !$0.hasEnded
    }
    // The only voter needs nobody to join, unless it keeps trying.
    let isRepeated = problem.count >= Thresholds.repetitions
    if isAlone { return !isRepeated }
    guard !hasLostState else { return false }
    // Only a voter campaigns.
    if !isRepeated, let record = seen.record(of: problem.reporter),
      let last = record.segments.last(where: \.isCampaigning),
      seen.time(last.begin, of: record.server) > problem.interval.end
    {
      return true
    }
    // A restarted member tries the addresses that it remembers once.
    let isSingleAttempt = !isRepeated && problem.level <= .warning
    if isSingleAttempt, seen.errors.hadLeader(problem.reporter, in: ..<start) { return true }
    return seen.errors.hadLeader(problem.reporter, in: start..<problem.interval.end)
  }

  // MARK: - Start-up

  /// Whether a warning did not hinder the start that it belongs to: the process went on to start Raft, or to find a leader.
  private func isNotice(_ problem: Problem) -> Bool {
    guard let line = problem.lines.last else { return false }
    let processes = seen.attempts(of: problem.reporter)
    return processes.contains { process in
      guard let start = process.start, let time = start.time, start.stamp.position.file == line.file,
        Interval(at: time).contains(problem.interval, slack: Thresholds.startup)
      else { return false }
      let startup = Interval(time, min(time + Thresholds.settling, process.ended?.time ?? .distantFuture))
      guard line < start.stamp.position else {
        return process.manner != .fatalError
          && seen.errors.hadLeader(problem.reporter, in: startup.begin...startup.end)
      }
      // The last words of the previous process may be as close to the start.
      return !processes.contains { other in
        guard other.start?.time != time, let end = other.ended?.time else { return false }
        return end >= problem.interval.begin && end <= time
      }
    }
  }

  /// Whether some lines lie between a server's first start and its first leader, when its peers may not be up yet.
  private func awaitsPeers(_ record: ServerRecord, from first: SourcePosition, to last: SourcePosition)
    -> Bool
  {
    guard record.milestones.contains(where: \.isStart) else { return false }
    let founded = seen.history.leaderships.first.flatMap {
      $0.isFirstOfCluster ? $0.start.time : nil
    }
    let joined = record.segments.first { $0.leader != nil }?.begin.position
    if let joined, joined.file == last.file, last <= joined {
      // A follower need not name its leader, so it may have had one since the first election.
      let begin = record.clusterBegin(before: .zero)?.time.value
      guard let founded, begin.isBefore(founded) else { return true }
      return !first.time.isAfter(founded)
    }
    guard let founded, let end = last.time else { return false }
    return first <= joined ?? first && end - founded <= Thresholds.step
  }

  /// Whether a process that never named itself failed long before the end; it may have been any of the named servers.
  private func isFromUnknownProcess(_ problem: Problem) -> Bool {
    guard case .file = problem.reporter, !seen.group.servers.isEmpty else { return false }
    return !seen.coverage.isNearEnd(problem.interval.end, within: Thresholds.silence)
  }

  /// Whether a restarted server was taken for a duplicate only until the session of its earlier process expired.
  private func isCausedByEarlierSession(_ problem: Problem) -> Bool {
    guard problem.cause == Cause.duplicateIdentity, problem.hasEnded else { return false }
    return seen.startTimes(of: problem.reporter).contains {
      Interval($0 - Thresholds.startup, $0 + Thresholds.pause).contains(problem.interval)
    }
  }

  /// Whether a link failed only until its peer was started for the first time, or joined.
  private func isDuringStartup(_ problem: Problem) -> Bool {
    guard !problem.isOngoing else { return false }
    // Without the peer's log, the reporter's own start is used instead.
    let peer = problem.culprit.flatMap(seen.record)
    guard let record = peer ?? seen.record(of: problem.reporter),
      let start = seen.evidence.attempts[record.server]?.first?.start?.time
    else { return false }
    let joined = record.segments.first { $0.leader != nil }.map { seen.time($0.begin, of: record.server) }
    if peer != nil {
      let ready = problem.effect == .refused ? max(start, joined ?? start) : start
      return problem.hasEnded && problem.interval.begin <= ready + Thresholds.jitter
    }
    guard problem.interval.begin <= start + Thresholds.startup else { return false }
    let allowance = Thresholds.startup + Thresholds.staleReport
    guard let joined else { return problem.hasEnded && problem.interval.end - start <= allowance }
    return problem.interval.begin <= joined && problem.interval.end - joined <= allowance
  }

  /// Whether a server without stored state was refused only until it joined or first connected, which needs no second clock.
  private func precedesJoin(_ problem: Problem) -> Bool {
    let errors = seen.errors
    let reporter = problem.reporter
    guard problem.effect == .refused, let line = problem.lines.last,
      !errors.hadLeader(reporter, in: ..<problem.interval.begin),
      let empty = errors.problems.first(where: { $0.effect == .empty && $0.reporter == reporter })
    else { return false }
    let contact = problem.culprit.map(errors.contacts)?.first { $0.line.file == line.file }
    if let contact, empty.lines[0] < line, line < contact.line, !problem.isOngoing { return true }
    return problem.culprit.flatMap(seen.record) == nil
      && !errors.hadLeader(reporter, in: ..<problem.interval.end)
      && errors.hadLeader(reporter, in: problem.interval.end...)
  }

  // MARK: - Shutdown

  /// Whether the reporter logged a problem only while it was leaving.
  private func isDuringShutdown(_ problem: Problem) -> Bool {
    guard let server = problem.reporter.server else { return false }
    let shift = seen.evidence.clock.shift(of: server)
    let period = Interval(problem.interval.begin - shift, problem.interval.end - shift)
    return seen.departures[server]?.explain(problem.effect, during: period) == true
  }

  /// Whether all servers stop, and a line is so late that its server cannot have found another leader.
  private func endsWithCluster(_ record: ServerRecord?, from line: SourcePosition) -> Bool {
    let servers = seen.group.servers
    guard servers.allSatisfy({ $0.segments.last?.isUp != true }), let begin = line.time,
      let end = (record.map { [$0] } ?? servers).compactMap({ $0.segments.last?.begin.time.value }).max()
    else { return false }
    return end - begin <= Thresholds.longestTimeout
  }

  /// Whether a link failed only after one of its ends had been removed from the cluster.
  private func involvesFormerMember(_ problem: Problem) -> Bool {
    [problem.reporter.server, problem.culprit?.server].contains { server in
      guard let server, let removal = seen.certainRemoval(of: server) else { return false }
      return problem.interval.begin >= seen.time(removal.at) - Thresholds.reaction
    }
  }
}

extension Sign {
  /// Whether a new server logs it while its peers are not up yet: no leader, no voters, or a closed connection.
  fileprivate var mayAwaitPeers: Bool { [.leaderUnknown, .noVoters].contains(trouble) || symptom == .closed }
}
