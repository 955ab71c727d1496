import TraceEvents

/// Finds the problems that servers reported shortly before a leader was lost.
///
/// Both lines come from one server, so one clock gives the interval. The order does not prove a cause.
struct PrecursorSearch {
  /// Besides a panic, the problems that can keep a leader from reaching its followers, most significant first.
  private static let leaderProblems: [Trouble] = [
    .diskFailed, .slowDisk, .stalled, .lateHeartbeat, .peerUnreachable,
  ]

  private let group: GroupRecord
  /// For each server, the periods of its `signs`.
  private var periods: [ServerID: IntervalIndex] = [:]

  init(_ group: GroupRecord) {
    self.group = group
    for history in group.servers where !history.signs.isEmpty {
      periods[history.server] = IntervalIndex(history.signs.indices) { number in
        // A reported duration may put the beginning before the first line.
        let sign = history.signs[number]
        guard let period = sign.period, let logged = sign.longestAt.time.value else {
          return nil
        }
        return Interval(min(period.begin, logged - (sign.longest ?? .zero)), period.end)
      }
    }
  }

  /// The leader's own report, or else its successor's report of lost contact; nil if the end was planned.
  func precursor(
    of leaderTerm: LeaderTerm, until next: LeaderTerm?, campaign: Stamp?, for reason: EndReason
  ) -> Precursor? {
    if reason.isPlanned { return nil }
    var precursor = leaderTerm.end.flatMap { ofLeader(leaderTerm, $0) }
    // Failing to reach a dead leader is an effect, not a cause.
    if precursor == nil, reason != .killed, reason != .fatalError, let next, let campaign,
      let history = group.history(of: next.leader)
    {
      precursor = self.precursor(of: history, before: campaign) {
        $0.trouble == .peerUnreachable && $0.peer == leaderTerm.leader
      }
    }
    precursor?.endedTerm = leaderTerm.knownTerm
    precursor?.nextTerm = next?.knownTerm
    return precursor
  }

  private func ofLeader(_ leaderTerm: LeaderTerm, _ end: Stamp) -> Precursor? {
    guard let history = group.history(of: leaderTerm.leader) else { return nil }
    // Positions in the file are compared, because a panic message may have no timestamp.
    let panic = history.panics.last { $0.first.isAbove(end) && $0.first.position > leaderTerm.begin.position }
    if let panic {
      return Precursor(problem: ReportedProblem([panic], of: history.server), lines: [panic.first.position])
    }
    let deathOrEnd = leaderTerm.endsWithRestart ? leaderTerm.last ?? end : end
    for trouble in Self.leaderProblems {
      let found = precursor(of: history, before: deathOrEnd) { $0.trouble == trouble }
      guard let found else { continue }
      // Unreachable peers explain nothing if the leader still had a quorum without them.
      let isQuorumLeft = group.voters.count - found.problem.peers.count >= group.majority
      if trouble != .peerUnreachable || !isQuorumLeft { return found }
    }
    return nil
  }

  private func precursor(
    of history: ServerRecord, before end: Stamp, where isRelevant: (Sign) -> Bool
  ) -> Precursor? {
    guard let time = end.time.value, let periods = periods[history.server] else { return nil }
    let near = periods.numbers(overlapping: Interval(time - Thresholds.settling, time), slack: .zero)
      .map { history.signs[$0] }.filter(isRelevant)
    guard let last = near.map(\.last).max(by: { $0.isBefore($1) }) else { return nil }
    return Precursor(
      problem: ReportedProblem(near, of: history.server), distance: last.duration(to: end) ?? .zero,
      lines: [last.position, end.position])
  }
}
