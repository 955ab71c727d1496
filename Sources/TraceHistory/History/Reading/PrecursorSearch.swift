import TraceCore

/// Finds the problems that servers reported shortly before a leader was lost.
///
/// Both lines come from one server, so one clock gives the interval. The order does not prove a cause.
struct PrecursorSearch {
  /// An older report cannot explain the loss, because no election timeout in use is much longer; in nanoseconds.
  private static let window: Int64 = 5_000_000_000
  /// The problems that can keep a leader from reaching its followers, most significant first.
  private static let tellingOfLeader: [TroubleReport.Trouble] = [
    .panic, .diskFailed, .slowDisk, .stalled, .lateHeartbeat, .peerUnreachable,
  ]

  let group: GroupRecord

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
      let spells = history.troubles.filter { $0.trouble == .peerUnreachable && $0.peer == leaderTerm.leader }
      precursor = self.precursor(spells, of: history, before: campaign)
    }
    precursor?.endedTerm = leaderTerm.knownTerm
    precursor?.nextTerm = next?.knownTerm
    return precursor
  }

  private func ofLeader(_ leaderTerm: LeaderTerm, _ end: Stamp) -> Precursor? {
    guard let history = group.history(of: leaderTerm.leader) else { return nil }
    for trouble in Self.tellingOfLeader {
      let spells = history.troubles.filter { $0.trouble == trouble }
      if trouble == .panic {
        if let panic = spells.last(where: { isWithin(leaderTerm, $0.first, end) }) {
          return told([panic], of: history)
        }
      } else if let precursor = precursor(spells, of: history, before: deathOrEnd(leaderTerm, end)) {
        // Unreachable peers explain nothing if the leader still had a quorum without them.
        let isQuorumLeft = group.voters.count - precursor.problem.peers.count >= group.majority
        if trouble != .peerUnreachable || !isQuorumLeft { return precursor }
      }
    }
    return nil
  }

  /// Compares positions in the file, because a panic message may have no timestamp.
  private func isWithin(_ leaderTerm: LeaderTerm, _ stamp: Stamp, _ end: Stamp) -> Bool {
    stamp.position.file == end.position.file && stamp.position < end.position
      && stamp.position > leaderTerm.begin.position
  }

  /// The leader's last line if its process crashed, otherwise `end`.
  private func deathOrEnd(_ leaderTerm: LeaderTerm, _ end: Stamp) -> Stamp {
    switch leaderTerm.ending {
    case .overtaken, .died, .panicked: leaderTerm.last ?? end
    case .notShown, .steppedDown, .higherTerm, .stopped: end
    }
  }

  private func precursor(_ spells: [TroubleSpell], of history: ServerRecord, before end: Stamp) -> Precursor?
  {
    let near = spells.filter { distance(of: $0, to: end) != nil }
    guard let last = near.last, let distance = distance(of: last, to: end) else { return nil }
    var precursor = told(near, of: history)
    precursor.distance = distance
    precursor.lines.append(end.position)
    return precursor
  }

  /// Nanoseconds from the problem to `end`, 0 if it lasted until then; nil if they are too far apart or have no timestamps.
  private func distance(of spell: TroubleSpell, to end: Stamp) -> Int64? {
    guard let end = end.time.value?.nanoseconds, let last = spell.last.time.value?.nanoseconds,
      let first = spell.first.time.value?.nanoseconds
    else { return nil }
    let begin = min(first, (spell.longestAt.time.value?.nanoseconds ?? first) &- (spell.longest ?? 0))
    guard begin <= end, case let distance = end.subtractingReportingOverflow(last), !distance.overflow,
      distance.partialValue <= Self.window
    else { return nil }
    return max(0, distance.partialValue)
  }

  private func told(_ spells: [TroubleSpell], of history: ServerRecord) -> Precursor {
    let last = spells[spells.count - 1]
    let problem = ReportedProblem(
      server: history.server, trouble: last.trouble, peers: spells.compactMap(\.peer).uniqued,
      reports: spells.reduce(0) { $0 + $1.reports }, longest: spells.compactMap(\.longest).max(),
      detail: spells.last { $0.detail != nil }?.detail)
    return Precursor(problem: problem, lines: [last.last.position])
  }
}
