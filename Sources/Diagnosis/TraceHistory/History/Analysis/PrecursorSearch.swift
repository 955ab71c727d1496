import TraceCore

/// Finds the problems that servers reported shortly before a leader was lost.
///
/// Both lines come from one server, so one clock gives the interval. The order does not prove a cause.
struct PrecursorSearch {
  /// An older report cannot explain the loss, because no election timeout in use is much longer; in nanoseconds.
  private static let window: Int64 = 5_000_000_000
  /// Besides a panic, the problems that can keep a leader from reaching its followers, most significant first.
  private static let leaderProblems: [TroubleReport.Trouble] = [
    .diskFailed, .slowDisk, .stalled, .lateHeartbeat, .peerUnreachable,
  ]

  private let group: GroupRecord
  /// For each server, the periods of its `troubles`.
  private var periods: [ServerID: IntervalIndex] = [:]

  init(_ group: GroupRecord) {
    self.group = group
    for history in group.servers where !history.troubles.isEmpty {
      periods[history.server] = IntervalIndex(history.troubles.indices) { number in
        Self.times(of: history.troubles[number]).map { Interval($0.begin, $0.last) }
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
    if let line = history.panics.last(where: { isWithin(leaderTerm, $0, end) }),
      let panic = history.troubles.last(where: { $0.trouble == .panic && $0.first.position == line })
    {
      return reportedPrecursor([panic], of: history)
    }
    for trouble in Self.leaderProblems {
      let found = precursor(of: history, before: deathOrEnd(leaderTerm, end)) { $0.trouble == trouble }
      guard let found else { continue }
      // Unreachable peers explain nothing if the leader still had a quorum without them.
      let isQuorumLeft = group.voters.count - found.problem.peers.count >= group.majority
      if trouble != .peerUnreachable || !isQuorumLeft { return found }
    }
    return nil
  }

  /// Compares positions in the file, because a panic message may have no timestamp.
  private func isWithin(_ leaderTerm: LeaderTerm, _ line: SourcePosition, _ end: Stamp) -> Bool {
    line.file == end.position.file && line < end.position && line > leaderTerm.begin.position
  }

  /// The leader's last line if its process crashed, otherwise `end`.
  private func deathOrEnd(_ leaderTerm: LeaderTerm, _ end: Stamp) -> Stamp {
    switch leaderTerm.ending {
    case .overtaken, .died, .panicked: leaderTerm.last ?? end
    case .notShown, .steppedDown, .higherTerm, .stopped: end
    }
  }

  private func precursor(
    of history: ServerRecord, before end: Stamp, where isRelevant: (TroubleSpell) -> Bool
  ) -> Precursor? {
    guard let time = end.time.value?.nanoseconds, let periods = periods[history.server] else { return nil }
    let near = periods.numbers(overlapping: Interval(time, time), slack: Self.window)
      .map { history.troubles[$0] }.filter { isRelevant($0) && distance(of: $0, to: end) != nil }
    guard let last = near.last, let distance = distance(of: last, to: end) else { return nil }
    var precursor = reportedPrecursor(near, of: history)
    precursor.distance = distance
    precursor.lines.append(end.position)
    return precursor
  }

  /// Nanoseconds from the problem to `end`, 0 if it lasted until then; nil if they are too far apart or have no timestamps.
  private func distance(of spell: TroubleSpell, to end: Stamp) -> Int64? {
    guard let end = end.time.value?.nanoseconds, let (begin, last) = Self.times(of: spell) else { return nil }
    guard begin <= end, case let distance = end.subtractingReportingOverflow(last), !distance.overflow,
      distance.partialValue <= Self.window
    else { return nil }
    return max(0, distance.partialValue)
  }

  /// When a problem began, which a reported duration may put before its first line, and the time of its last line.
  private static func times(of spell: TroubleSpell) -> (begin: Int64, last: Int64)? {
    guard let first = spell.first.time.value?.nanoseconds, let last = spell.last.time.value?.nanoseconds
    else { return nil }
    return (min(first, (spell.longestAt.time.value?.nanoseconds ?? first) &- (spell.longest ?? 0)), last)
  }

  private func reportedPrecursor(_ spells: [TroubleSpell], of history: ServerRecord) -> Precursor {
    let last = spells[spells.count - 1]
    let problem = ReportedProblem(
      server: history.server, trouble: last.trouble, peers: spells.compactMap(\.peer).uniqued,
      reports: spells.reduce(0) { $0 + $1.reports }, longest: spells.compactMap(\.longest).max(),
      detail: spells.last { $0.detail != nil }?.detail)
    return Precursor(problem: problem, lines: [last.last.position])
  }
}
