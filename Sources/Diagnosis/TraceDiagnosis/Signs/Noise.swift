import TraceCore

/// Recognizes the errors that healthy servers log while they start, join, shut down or leave.
struct Noise {
  let seen: Observations

  func contains(_ problem: Problem) -> Bool {
    if isFromUnknownProcess(problem) || isCausedByEarlierSession(problem) { return true }
    guard problem.level != .fatal, problem.cause != Cause.memberRemoved else { return false }
    if problem.effect.isAboutLink {
      return isDuringShutdown(problem) || precedesJoin(problem) || isDuringStartup(problem)
        || involvesFormerMember(problem)
    }
    return problem.effect == .excludes && isDuringShutdown(problem)
  }

  /// Whether a process that never named itself failed long before the end; it may have been any of the named servers.
  private func isFromUnknownProcess(_ problem: Problem) -> Bool {
    guard case .file = problem.reporter, problem.level == .fatal, !seen.group.servers.isEmpty else {
      return false
    }
    return !seen.coverage.isNearEnd(problem.interval.end, within: Thresholds.silence)
  }

  /// Whether a restarted server was taken for a duplicate only until the session of its earlier process expired.
  private func isCausedByEarlierSession(_ problem: Problem) -> Bool {
    guard problem.cause == Cause.duplicateIdentity, problem.status == .ended, problem.level != .fatal else {
      return false
    }
    let starts =
      problem.reporter.server.flatMap { seen.evidence.lifetimes[$0] }?.compactMap(\.start?.time) ?? []
    return starts.contains {
      problem.interval.begin >= $0 &- Thresholds.startup && problem.interval.end <= $0 &+ Thresholds.pause
    }
  }

  /// Whether a link failed only until its peer was started for the first time, or joined.
  private func isDuringStartup(_ problem: Problem) -> Bool {
    guard problem.status != .ongoing else { return false }
    if problem.effect == .refused, precedesFirstConnection(problem) { return true }
    // Without the peer's log, the reporter's own start is used instead.
    let peer = problem.culprit.flatMap(seen.record)
    guard let record = peer ?? seen.record(of: problem.reporter),
      let start = seen.evidence.lifetimes[record.server]?.first?.start?.time
    else { return false }
    let joined = record.segments.first { $0.leader != nil }.map { seen.time($0.begin, of: record.server) }
    if peer != nil {
      let ready = problem.effect == .refused ? max(start, joined ?? start) : start
      return problem.status == .ended && problem.interval.begin <= ready &+ Thresholds.jitter
    }
    let isEarly = problem.interval.begin <= min(joined ?? .max, start &+ Thresholds.startup)
    return isEarly && problem.interval.end &- (joined ?? start) <= Thresholds.startup + Thresholds.staleReport
      && (joined != nil || problem.status == .ended)
  }

  /// Whether a server without stored state was refused only until it joined a cluster.
  private func precedesJoin(_ problem: Problem) -> Bool {
    problem.effect == .refused && problem.culprit.flatMap(seen.record) == nil
      && !seen.errors.hadLeader(problem.reporter, before: problem.interval.end)
      && seen.errors.hadLeader(problem.reporter, before: .max)
      && seen.errors.problems.contains { $0.effect == .empty && $0.reporter == problem.reporter }
  }

  /// Whether a new cluster's server was refused only until it first connected to its peer.
  ///
  /// This needs no second clock.
  private func precedesFirstConnection(_ problem: Problem) -> Bool {
    guard let peer = problem.culprit, let line = problem.lines.last,
      !seen.errors.hadLeader(problem.reporter, before: problem.interval.begin),
      seen.errors.problems.contains(where: {
        $0.effect == .empty && $0.reporter == problem.reporter && $0.lines[0] < line
      })
    else { return false }
    return seen.errors.contacts(with: peer).first { $0.line.file == line.file }.map { $0.line > line } == true
  }

  /// Whether the reporter logged a problem only while one of its processes was shutting down.
  private func isDuringShutdown(_ problem: Problem) -> Bool {
    let lifetimes = problem.reporter.server.flatMap { seen.evidence.lifetimes[$0] } ?? []
    return lifetimes.contains { lifetime in
      guard lifetime.manner == .shutdown, let request = lifetime.serving?.time, let end = lifetime.ended?.time
      else { return false }
      return problem.interval.begin >= request &- Thresholds.jitter
        && problem.interval.end <= end &+ Thresholds.reaction
    }
  }

  /// Whether a link failed only after one of its ends had been removed from the cluster.
  private func involvesFormerMember(_ problem: Problem) -> Bool {
    [problem.reporter.server, problem.culprit?.server].contains { server in
      guard let server, seen.evidence.membership.isRemoved(server), !seen.group.symbols.isDoubtful(server),
        let removal = seen.evidence.membership.changes.last(where: { $0.change.server == server })
      else { return false }
      return problem.interval.begin >= seen.time(removal.at) &- Thresholds.reaction
    }
  }
}
