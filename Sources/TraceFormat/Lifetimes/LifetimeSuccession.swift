/// What a lifetime's lines show about the one that it succeeds: what was lost, and whether both are running.
///
/// The loss is the entries that were committed beyond the recovered log, or else the terms that the recovered servers never
/// reached. A split has ended if the earlier members stop, or if the new servers follow one of them again.
struct LifetimeSuccession {
  let earlier: [ServerEpoch]
  let later: [ServerEpoch]
  let founders: [ServerEpoch]
  let symbols: TraceSymbols

  /// The founders of a cluster with new identities that run on the hosts of an earlier cluster; nil if there is no such pair.
  init?(from earlier: [ServerEpoch], toOtherCluster later: [ServerEpoch], _ symbols: TraceSymbols) {
    let founders = later.filter { epoch in earlier.contains { Self.continues($0, as: epoch, symbols) } }
    self.init(earlier: earlier, later: later, founders: founders, symbols: symbols)
    let wasStandalone = earlier.allSatisfy { $0.peers(symbols).isEmpty }
    // A standalone server that joins a cluster begins nothing, and neither does a member that is rejected for its cluster ID.
    guard !founders.isEmpty, !wasStandalone || later.allSatisfy({ $0.peers(symbols).isEmpty }),
      firstLeader != nil || remaining.isEmpty && serversWithoutLog.isEmpty
    else { return nil }
  }

  init(earlier: [ServerEpoch], later: [ServerEpoch], founders: [ServerEpoch], symbols: TraceSymbols) {
    self.earlier = earlier
    self.later = later
    self.founders = founders
    self.symbols = symbols
  }

  /// Whether an epoch starts after another has ended, with the same identity, in the same log or under the same host name.
  static func continues(_ old: ServerEpoch, as new: ServerEpoch, _ symbols: TraceSymbols) -> Bool {
    let last = old.lastSpan
    let first = new.spans[0]
    guard last.precedes(first), new.spans.prefix(2).contains(where: \.hasStarted) else { return false }
    let names = [old, new].map { $0.spans.compactMap(\.displayName).last }
    if let name = names[0], let other = names[1] { return name == other }
    return old.server == new.server
      || symbols[last.key.file] == symbols[first.key.file]
        && !symbols.filesOfSeveralSources.contains(first.key.file)
  }

  /// The first line that shows a leader of the later lifetime, with its epoch.
  private var firstLeader: (epoch: ServerEpoch, line: ServerLine)? {
    for epoch in founders + later {
      let lines = epoch.spans.flatMap { span in
        span.elections.filter { $0.key.voter == nil }.map { span.position(of: $0.value) }
      }
      if let line = lines.min(by: { ($0.time ?? .distantPast, $0) < ($1.time ?? .distantPast, $1) }) {
        return (epoch, ServerLine(epoch.server, line))
      }
    }
    return nil
  }

  /// The earlier lifetime's epochs that do not continue in the later one; a log that names no server may be any member's.
  private var leftBehind: [ServerEpoch] {
    earlier.filter { old in
      old.isLast && !symbols.isNamedByFile(old.server)
        && !later.contains { $0.server == old.server || Self.continues(old, as: $0, symbols) }
    }
  }

  private var remaining: [ServerEpoch] { leftBehind.filter { !$0.lastSpan.hasStopped } }

  /// The earlier lifetime's members that have no lines in either.
  private var serversWithoutLog: Set<ServerID> {
    earlier.reduce(Set()) { $0.union($1.members(symbols) ?? $1.peers(symbols)) }.subtracting(
      (earlier + later).map(\.server))
  }

  /// What the founders of a forced recovery are known to lack.
  var loss: ClusterLifetime.Loss? {
    let starts = founders.compactMap { $0.spans.first { $0.hasRun } }
    guard starts.count == founders.count else { return nil }
    let spans = earlier.flatMap { epoch in epoch.spans.map { (server: epoch.server, span: $0) } }
    let commits = spans.compactMap { server, span in
      span.commit.map { (index: $0.index, line: ServerLine(server, span.position(of: $0.line))) }
    }
    if case let kept = starts.compactMap(\.recoveredIndex), kept.count == starts.count, let last = kept.max(),
      let commit = commits.max(by: { $0.index < $1.index }), commit.index > last
    {
      return .entries(last.next...commit.index, commit.line)
    }
    guard case let terms = starts.compactMap(\.firstTerm), terms.count == starts.count,
      let reached = terms.max()
    else { return nil }
    let leaders = spans.flatMap { server, span in
      span.elections.compactMap { election, line -> (term: Term, line: ServerLine)? in
        guard election.voter == nil, let term = election.term, term > reached else { return nil }
        return (term, ServerLine(server, span.position(of: line)))
      }
    }
    return leaders.min { ($0.term, $0.line.position) < ($1.term, $1.line.position) }.map {
      .terms(from: $0.term, $0.line)
    }
  }

  /// The evidence that members of the earlier lifetime run on after the later one has elected a leader.
  ///
  /// - Parameter hasNewIdentity: whether the later lifetime has another cluster ID, so that each rejects the other's messages.
  func split(hasNewIdentity: Bool) -> ClusterLifetime.Split? {
    let running = overlap(with: remaining, hasNewIdentity: hasNewIdentity)
    guard var split = running ?? overlap(with: leftBehind, hasNewIdentity: false) else { return nil }
    let leaders = earlier.flatMap(\.spans).flatMap { span in
      span.elections.filter { $0.key.voter == nil && $0.key.term != nil }.map {
        (election: $0.key, position: span.position(of: $0.value))
      }
    }
    if let last = leaders.max(by: { ($0.election, $1.position) < ($1.election, $0.position) }),
      split.servers.contains(symbols.canonical(last.election.leader))
    {
      split.leader = ServerLine(symbols.canonical(last.election.leader), last.position)
    }
    guard running != nil else {
      // Members that are stopped a little late matter only if they had a leader.
      split.isOngoing = false
      split.hasStopped = true
      return split.leader == nil ? nil : split
    }
    split.isOngoing = !founders.allSatisfy { founder in
      let known = founder.lastSpan.elections.filter { $0.key.voter == nil }.max {
        $0.value.order < $1.value.order
      }
      return known.map { split.servers.contains(symbols.canonical($0.key.leader)) } ?? false
    }
    return split
  }

  /// How far a server's clock is ahead of a founder's, by each election that both have seen in the earlier lifetime.
  func clockOffsets(of epoch: ServerEpoch, from founder: ServerEpoch) -> [Int64] {
    let former = earlier.last { $0.server == founder.server || Self.continues($0, as: founder, symbols) }
    guard var own = former else { return [] }
    var other = epoch
    own.collectElections(symbols)
    other.collectElections(symbols)
    return own.elections.compactMap { election, sighting -> Int64? in
      guard election.term != nil, let a = sighting.line.position.time,
        let b = other.elections[election]?.line.position.time
      else { return nil }
      return b.nanoseconds &- a.nanoseconds
    }
  }

  private func overlap(with remaining: [ServerEpoch], hasNewIdentity: Bool) -> ClusterLifetime.Split? {
    guard let leader = firstLeader else { return nil }
    if hasNewIdentity, case let servers = remaining.map(\.server) + serversWithoutLog.sorted(),
      !servers.isEmpty
    {
      for epoch in later + remaining where epoch.isLast {
        // A server that rejects messages only before it knows a leader may have outlived their senders.
        guard let line = epoch.lastSpan.misdirection,
          line.order > epoch.lastSpan.elections.values.map(\.order).min() ?? 0
        else { continue }
        let position = epoch.lastSpan.position(of: line)
        return ClusterLifetime.Split(
          servers: servers, line: ServerLine(epoch.server, position), isCertain: true)
      }
    }
    // A file that had to be divided into parts is out of order, so its lifetimes may only seem to overlap.
    let files = Set((earlier + later).flatMap(\.spans).map(\.key.file))
    guard let elected = leader.line.position.time?.nanoseconds,
      Set(files.map(symbols.path(of:))).count == files.count
    else { return nil }
    for other in remaining where other.hasSteadyClock && !symbols.isDoubtful(other.server) {
      let offsets = clockOffsets(of: other, from: leader.epoch)
      guard let time = other.lastSpan.last.time,
        time &- (offsets.max() ?? 0) > elected &+ WallTime(nanoseconds: elected).uncertainty
      else { continue }
      // A log that begins after the reset, with no earlier election, may be of the later lifetime.
      let isLate = other.first.position.time.flatMap { own in
        leader.epoch.first.position.time.map { $0 < own }
      }
      if offsets.isEmpty, isLate == true { continue }
      return ClusterLifetime.Split(
        servers: remaining.map(\.server).uniqued, line: other.last, isCertain: false)
    }
    return nil
  }
}
