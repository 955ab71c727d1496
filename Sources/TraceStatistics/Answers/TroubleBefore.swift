import TraceCore

/// Finds what servers told of troubles shortly before a leader was lost.
///
/// Both lines are of one server, so one clock tells the time between them. That one came before the other is all it says:
/// it names no cause.
struct TroubleBefore {
  /// No election timeout in use is much longer, and a trouble that is older explains no loss.
  private static let window: Int64 = 5_000_000_000
  /// What can keep a leader from its followers, the most telling first.
  private static let tellingOfLeader: [TroubleReport.Trouble] = [
    .panic, .diskFailed, .slowDisk, .stalled, .lateHeartbeat, .peerUnreachable,
  ]

  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  /// What the leader itself told, or else that its successor had lost touch with it; nothing where the end was wanted.
  func finding(
    of leaderTerm: LeaderTerm, until next: LeaderTerm?, campaign: Stamp?, for reason: FindingReason?
  ) -> Finding? {
    if reason == .transfer || reason == .stopped || reason == .removal { return nil }
    var finding = leaderTerm.end.flatMap { ofLeader(leaderTerm, $0) }
    // That a dead leader does not answer is no news.
    if finding == nil, reason != .died, reason != .panicked, let next, let campaign,
      let history = group.history(of: next.leader)
    {
      let spells = history.troubles.filter { $0.trouble == .peerUnreachable && $0.peer == leaderTerm.leader }
      finding = self.finding(spells, of: history, before: campaign)
    }
    finding?.earlierTerm = leaderTerm.term
    finding?.term = next?.term
    return finding
  }

  private func ofLeader(_ leaderTerm: LeaderTerm, _ end: Stamp) -> Finding? {
    guard let history = group.history(of: leaderTerm.leader) else { return nil }
    for trouble in Self.tellingOfLeader {
      let spells = history.troubles.filter { $0.trouble == trouble }
      if trouble == .panic {
        if let panic = spells.last(where: { isWithin(leaderTerm, $0.first, end) }) {
          return told([panic], of: history)
        }
      } else if let finding = finding(spells, of: history, before: deathOrEnd(leaderTerm, end)) {
        // A leader that has a quorum without them does not miss those that it lost.
        let isQuorumLeft = group.voters.count - finding.others.count >= group.majority
        if trouble != .peerUnreachable || !isQuorumLeft { return finding }
      }
    }
    return nil
  }

  /// A panic's last words may have no time: their place in the file tells.
  private func isWithin(_ leaderTerm: LeaderTerm, _ stamp: Stamp, _ end: Stamp) -> Bool {
    stamp.position.file == end.position.file && stamp.position < end.position
      && stamp.position > leaderTerm.begin.position
  }

  /// Of a life that ended without a line, its last line.
  private func deathOrEnd(_ leaderTerm: LeaderTerm, _ end: Stamp) -> Stamp {
    switch leaderTerm.ending {
    case .overtaken, .died, .panicked: leaderTerm.last ?? end
    case .notShown, .steppedDown, .higherTerm, .stopped: end
    }
  }

  private func finding(_ spells: [TroubleSpell], of history: ServerRecord, before end: Stamp) -> Finding? {
    let near = spells.filter { distance(of: $0, to: end) != nil }
    guard let last = near.last, let distance = distance(of: last, to: end) else { return nil }
    var finding = told(near, of: history)
    finding.duration = DurationBounds(lower: .known(distance), upper: .known(distance), clock: history.server)
    finding.evidence.append(end.position)
    return finding
  }

  /// Nanoseconds from the trouble to the end, 0 where it lasted until then; nil where they are far apart or not known.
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

  private func told(_ spells: [TroubleSpell], of history: ServerRecord) -> Finding {
    Finding(.troubleBefore) {
      $0.server = history.server
      $0.trouble = spells.last?.trouble
      $0.others = spells.compactMap(\.peer).uniqued
      $0.count = spells.reduce(0) { $0 + $1.reports }
      $0.longest = spells.compactMap(\.longest).max()
      $0.detail = spells.last { $0.detail != nil }?.detail
      $0.evidence = [spells.last?.last.position].compactMap { $0 }
    }
  }
}
