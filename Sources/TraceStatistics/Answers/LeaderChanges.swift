import TraceCore

/// Tells who deposed whom, and why.
///
/// Raft §5.1, §5.2; dissertation §3.10 (transfer), §4.2.3 (disruptive servers), §6.2 (a leader that loses its quorum).
/// Decided by what the old leader's own lines show of the end, and else by how the new leader's campaign began; times of
/// two servers are compared only as far as messages bound their clocks.
struct LeaderChanges {
  /// A vote request may reach the old leader this long after the other votes have decided the election, in nanoseconds.
  private static let deliveryMaximum: Int64 = 150_000_000

  private let group: GroupHistory
  private let candidates: [Term: Set<ServerID>]
  /// Where servers tell of one that has no vote, of whom where it is another one.
  private let withoutVote: [ServerID: [TroubleSpell]]

  init(_ group: GroupHistory) {
    self.group = group
    var candidates: [Term: Set<ServerID>] = [:]
    for campaign in group.campaigns + group.heardCampaigns where !campaign.isPreVote {
      if let term = campaign.term { candidates[term, default: []].insert(campaign.server) }
    }
    self.candidates = candidates
    withoutVote = Dictionary(
      uniqueKeysWithValues: group.servers.map { history in
        (history.server, history.troubles.filter { [.notVoter, .memberRemoved].contains($0.trouble) })
      })
  }

  var answer: StatisticsAnswer {
    guard !group.leaderTerms.isEmpty else {
      let ended = EarlierLeaders(group).findings.filter { $0.reason != nil && $0.reason != .followed }
      let missing = [.leaders] + group.missingLogs
      return ended.isEmpty
        ? .notObservable(.depositions, missing) : StatisticsAnswer(.depositions, ended, missing: missing)
    }
    var findings: [Finding] = []
    let troubles = TroubleBefore(group)
    for (i, leaderTerm) in group.leaderTerms.enumerated() {
      guard let next = group.leaderTerms[(i + 1)...].first(where: { $0.rank > leaderTerm.rank }) else {
        if let end = ended(leaderTerm) {
          findings += [end, troubles.finding(of: leaderTerm, until: nil, campaign: nil, for: end.reason)]
            .compactMap { $0 }
        }
        continue
      }
      let end = deposition(of: leaderTerm, by: next)
      let campaign = group.campaign(of: next.leader, in: next.term).map { firstAttempt(of: $0).begin }
      let trouble = troubles.finding(of: leaderTerm, until: next, campaign: campaign, for: end.reason)
      findings += [end, trouble].compactMap { $0 }
    }
    return StatisticsAnswer(.depositions, findings, missing: group.missingLogs)
  }

  private func ended(_ leaderTerm: LeaderTerm) -> Finding? {
    guard let end = leaderTerm.end, let own = ownReason(leaderTerm) else { return nil }
    let reason = own == .removal ? own : leaderTerm.reasonOfLast ?? own
    return Finding(.leadershipEnded) {
      $0.server = leaderTerm.leader
      $0.others = group.rivals(of: leaderTerm)
      $0.term = leaderTerm.term
      $0.reason = reason
      $0.evidence = [end.position]
    }
  }

  private func deposition(of leaderTerm: LeaderTerm, by next: LeaderTerm) -> Finding {
    var finding = Finding(.deposed)
    finding.server = leaderTerm.leader
    finding.earlierTerm = leaderTerm.term
    finding.term = next.term
    finding.turn = next.turn > 0 ? next.turn : nil
    finding.others = [next.leader]
    let place = group.campaign(of: next.leader, in: next.term)
    let campaign = place.map { group.campaigns[$0] }
    let first = place.map { firstAttempt(of: $0) }
    finding.reason = reason(leaderTerm, next, campaign, first)
    if finding.reason == .unknown, let other = firstCampaign(behind: leaderTerm, until: next) {
      finding.reason = .timeoutAfterSilence
      if other.server != next.leader { finding.others.append(other.server) }
      finding.evidence = [other.begin.position]
    }
    let other = finding.reason == .higherTerm ? disturber(of: leaderTerm) : nil
    if let other = other ?? (finding.reason == .transfer ? leaderTerm.transfer?.to : nil) {
      finding.by = other
      if finding.reason == .higherTerm {
        finding.detail = group.history(of: leaderTerm.leader)?.suffrage(ofDisruptor: other)
      }
      if other != next.leader { finding.others.append(other) }
    }
    finding.evidence +=
      [leaderTerm.transfer?.at, leaderTerm.end, first?.begin ?? campaign?.begin, next.begin]
      .compactMap { $0?.position }.uniqued
    return finding
  }

  /// The campaign of another server for the term behind a leadership.
  private func firstCampaign(behind leaderTerm: LeaderTerm, until next: LeaderTerm) -> Campaign? {
    guard leaderTerm.turn == next.turn, leaderTerm.term.rawValue < .max else { return nil }
    return group.elections(in: leaderTerm.term.next).first {
      $0.server != leaderTerm.leader && $0.transferredBy == nil
    }
  }

  /// The pre-vote round that led to a campaign, or the campaign.
  private func firstAttempt(of place: Int) -> Campaign {
    let campaign = group.campaigns[place]
    guard place > 0, case let round = group.campaigns[place - 1], round.server == campaign.server,
      round.isPreVote,
      case .won = round.outcome
    else { return campaign }
    return round
  }

  private func reason(
    _ leaderTerm: LeaderTerm, _ next: LeaderTerm, _ campaign: Campaign?, _ first: Campaign?
  ) -> FindingReason {
    if let transfer = leaderTerm.transfer, transfer.to.map({ $0 == next.leader }) ?? true {
      return .transfer
    }
    if [campaign, first].contains(where: { $0?.transferredBy == leaderTerm.leader }) || leaderTerm.isHandover
    {
      return .transfer
    }
    if isRemoved(leaderTerm) || hasDropped(next.leader, leaderTerm, before: first?.begin) { return .removal }
    if let own = ownReason(leaderTerm), own != .higherTerm, !outlived(leaderTerm, next) { return own }
    // Where the terms went back, the new leader's campaign tells nothing of the old leader.
    let silence =
      first == nil || leaderTerm.turn != next.turn ? FindingReason.unknown : .timeoutAfterSilence
    guard case .higherTerm(let by, let isFromCandidate, _) = leaderTerm.ending else { return silence }
    // A leader does not time out: one that leads again met the later term of another, whose campaign tells why if it stood still.
    if next.leader == leaderTerm.leader {
      return leaderTerm.standstill != nil && firstCampaign(behind: leaderTerm, until: next) != nil
        ? .unknown : .higherTerm
    }
    if leaderTerm.standstill != nil || wasReplaced(leaderTerm, by: next) { return silence }
    // A request for votes reached the leader while it led: it was alive. Entries of a new leader only tell it the news.
    return isFromCandidate || by.map({ $0 != next.leader }) ?? false ? .higherTerm : silence
  }

  /// Whether messages prove that the leader's process ended only after its successor was elected, so that its end is not the cause.
  private func outlived(_ leaderTerm: LeaderTerm, _ next: LeaderTerm) -> Bool {
    guard [.died, .stopped, .panicked].contains(leaderTerm.endReason), leaderTerm.leader != next.leader,
      leaderTerm.turn == next.turn, let alive = leaderTerm.lastSign
    else { return false }
    let later = group.offsets.duration(from: next.begin, of: next.witness, to: alive, of: leaderTerm.leader)
    return later.lower.value ?? 0 > 0
  }

  /// Whether the successor was elected well before the old leader heard of a higher term, so that the news is not the cause.
  private func wasReplaced(_ leaderTerm: LeaderTerm, by next: LeaderTerm) -> Bool {
    guard let end = leaderTerm.end, !leaderTerm.endIsLate else { return false }
    return group.offsets.duration(from: next.begin, of: next.witness, to: end, of: leaderTerm.leader).lower
      .value
      ?? 0 >= Self.deliveryMaximum
  }

  /// Whose message brought the later term, or else who alone campaigned for it.
  private func disturber(of leaderTerm: LeaderTerm) -> ServerID? {
    guard case .higherTerm(let by, _, let term) = leaderTerm.ending else { return nil }
    if let by { return by }
    let others = term.flatMap { candidates[$0] }?.subtracting([leaderTerm.leader]) ?? []
    return others.count == 1 ? others.first : nil
  }

  /// What the leader's own lines say of the end.
  private func ownReason(_ leaderTerm: LeaderTerm) -> FindingReason? {
    switch leaderTerm.ending {
    case .steppedDown, .stopped: isRemoved(leaderTerm) ? .removal : leaderTerm.endReason
    case .notShown, .higherTerm, .overtaken, .died, .panicked: leaderTerm.endReason
    }
  }

  /// Whether the last membership that the leader shows during its leadership leaves it out, or it says before its end that it has
  /// no vote any more.
  ///
  /// An earlier membership tells nothing: nobody leads without a vote. Nor do names where only its file's name tells the server.
  private func isRemoved(_ leaderTerm: LeaderTerm) -> Bool {
    guard let history = group.history(of: leaderTerm.leader) else { return false }
    if let id = lastConfiguration(of: history, since: leaderTerm),
      !group.symbols.isNamedByFile(leaderTerm.leader)
    {
      let voters = group.symbols[id].voters.map(group.symbols.canonical)
      if !voters.isEmpty { return !voters.contains(leaderTerm.leader) }
    }
    return (withoutVote[leaderTerm.leader] ?? []).contains { spell in
      spell.peer == nil && spell.first.position.file == leaderTerm.begin.position.file
        && spell.first.position > leaderTerm.begin.position
        && leaderTerm.end.map { spell.first.position <= $0.position } ?? true
    }
  }

  private func lastConfiguration(of history: ServerRecord, since leaderTerm: LeaderTerm) -> ConfigurationID? {
    for milestone in history.memberships.reversed() {
      guard case .configuration(let id, _) = milestone.kind else { continue }
      let (shown, begin) = (milestone.stamp.position, leaderTerm.begin.position)
      if let end = leaderTerm.end?.position, shown.file == end.file,
        shown > end || shown == end && leaderTerm.endsWithRestart
      {
        continue
      }
      return shown.file == begin.file && shown < begin ? nil : id
    }
    return nil
  }

  /// Whether a server that followed a leader says before its own campaign that this one has no vote any more.
  private func hasDropped(_ server: ServerID, _ leaderTerm: LeaderTerm, before campaign: Stamp?) -> Bool {
    let spells = (withoutVote[server] ?? []).filter { $0.peer == leaderTerm.leader }
    guard !spells.isEmpty, let campaign, let history = group.history(of: server),
      let led = history.segments.first(where: { $0.leader == leaderTerm.leader && $0.term == leaderTerm.term }
      )
    else { return false }
    let (begin, end) = (led.begin.position, campaign.position)
    return begin.file == end.file
      && spells.contains {
        $0.first.position.file == end.file && $0.first.position > begin && $0.first.position < end
      }
  }
}
