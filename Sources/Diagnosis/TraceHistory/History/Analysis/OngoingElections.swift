import TraceCore

/// Finds the servers that are still trying to elect a leader when their logs end.
///
/// Silence is not an outage, so only a series of attempts counts, each soon after the one before.
struct OngoingElections {
  /// Two lines that are closer than this belong to one attempt, in nanoseconds.
  private static let instant: Int64 = 20_000_000
  /// One attempt shows an outage if it stays unresolved this long, in nanoseconds; several need half as long.
  private static let durationMinimum: Int64 = 2_000_000_000
  private static let attemptMinimum = 4

  let group: GroupRecord

  /// One election per campaigning server; empty unless some server has tried long or often enough.
  var all: [OngoingElection] {
    let all = group.servers.compactMap(election)
    let isLasting = all.contains { election in
      let (attempts, duration) = (election.attempts, election.duration.lower.value ?? 0)
      return attempts >= Self.attemptMinimum || duration >= Self.durationMinimum / (attempts > 1 ? 2 : 1)
    }
    return isLasting ? all : []
  }

  private func election(of history: ServerRecord) -> OngoingElection? {
    guard let last = history.segments.last, last.isCampaigning else { return nil }
    let tail = history.segments.indices.reversed().prefix { history.isWithoutLeader(in: $0) }
    guard let begin = tail.last.map({ history.segments[$0].begin }) else { return nil }
    var attempts: [Stamp] = []
    for stamp in self.attempts(of: history).reversed() where stamp.isAtOrAfter(begin) {
      let pause = attempts.last.flatMap { stamp.duration(to: $0).value }
      if pause ?? 0 > ServerRecord.pauseMaximum { break }
      if pause ?? .max < Self.instant { attempts[attempts.count - 1] = stamp } else { attempts.append(stamp) }
    }
    guard let first = attempts.last, let latest = attempts.first else { return nil }
    let isSoon = latest.duration(to: last.lastAlive).value ?? .max <= ServerRecord.pauseMaximum
    let end = isSoon ? last.lastAlive : latest
    return OngoingElection(
      server: history.server, term: last.term, attempts: attempts.count,
      duration: DurationBounds(lower: first.bounds(to: end).lower, clock: history.server),
      lines: [first.position, end.position].uniqued)
  }

  /// The lines of the server's last file in which it tries to be elected, in order.
  private func attempts(of history: ServerRecord) -> [Stamp] {
    let campaigns = group.campaigns(of: history.server).map(\.begin)
    let timeouts = history.milestones.filter { if case .campaign = $0.kind { true } else { false } }.map(
      \.stamp)
    let failures = history.troubles.filter { $0.trouble == .quorumMissing }.flatMap { [$0.first, $0.last] }
    return Set(campaigns + timeouts + failures).filter { $0.position.file == history.last?.position.file }
      .sorted { $0.position < $1.position }
  }
}

extension ServerRecord {
  /// No election timeout in use is longer, in nanoseconds.
  package static let pauseMaximum: Int64 = 60_000_000_000

  /// Whether the server had no leader throughout a segment.
  ///
  /// A follower that names no leader may have one, unless its election timer expires soon and it does not report losing one.
  func isWithoutLeader(in place: Int) -> Bool {
    let segment = segments[place]
    guard segment.isUp, segment.leader == nil, !hidesTerms(in: place) else { return false }
    let end = segment.end?.position
    let showsLeader = troubles.contains {
      ($0.endsLeadership || $0.trouble == .leaderLost && $0.peer != nil)
        && $0.first.position.file == segment.begin.position.file && $0.first.position > segment.begin.position
        && $0.first.position <= end ?? $0.first.position
    }
    if showsLeader { return false }
    if segment.leaderlessSince == segment.begin { return true }
    guard let next = segments[(place + 1)...].first(where: { $0.role != .follower || $0.leader != nil })
    else {
      return false
    }
    return next.isCampaigning && segment.begin.duration(to: next.begin).value ?? 0 <= Self.pauseMaximum / 2
  }
}

extension Stamp {
  /// Whether this line is not before another one of the same server; true if they are in different files.
  fileprivate func isAtOrAfter(_ other: Stamp) -> Bool {
    position.file != other.position.file || position >= other.position
  }
}
