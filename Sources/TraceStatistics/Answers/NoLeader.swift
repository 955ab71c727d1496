import TraceCore

/// Tells when there was no leader, and for how long.
///
/// Raft §5.2 · Ongaro §9.2. Measured by the clock of one server, the new leader's where it has lines: at least from the line
/// where it lost the old leader, at most from the last line, of any server, that shows the old leader at work, to the first
/// commit of the new term. Another server's clock counts only as far as messages bound its difference. Where lines begin says
/// nothing: somebody may have led until then, unless the cluster itself begins there. Who was cut off knows no leader either:
/// that a follower lost one, or hears of one, is no end and no beginning of a leadership.
struct NoLeader {
  private let group: GroupHistory
  private(set) var answer: StatisticsAnswer
  private(set) var gaps: [StatisticsTimeline.Gap] = []
  /// The terms that somebody is shown to have led; nil where others may have been led too.
  private var ledTerms: Set<Term>?

  init(_ group: GroupHistory) {
    self.group = group
    answer = StatisticsAnswer(.noLeader, [])
    var missing: [Lack] = []
    var findings = EarlierLeaders(group).findings
    guard !group.leaderTerms.isEmpty else {
      if findings.isEmpty { findings = UnnamedLeaders(group).findings }
      if findings.isEmpty { findings = group.servers.compactMap(ignorance) }
      findings += FinalOutage(group).findings
      let missing = [.leaders] + group.missingLogs
      answer =
        findings.isEmpty
        ? .notObservable(.noLeader, missing) : StatisticsAnswer(.noLeader, findings, missing: missing)
      return
    }
    if findings.isEmpty, group.withoutLog.isEmpty { ledTerms = Set(group.leaderTerms.map(\.term)) }
    for (i, leaderTerm) in group.leaderTerms.enumerated() {
      let earlier = group.leaderTerms[..<i].last { $0.rank < leaderTerm.rank }
      findings.append(interval(before: leaderTerm, behind: earlier, &missing))
    }
    if let finding = end() { findings.append(finding) }
    findings += FinalOutage(group).findings
    if !group.hasTimes { missing.append(.times) }
    if group.leaderTerms.allSatisfy({ $0.firstCommit == nil }) {
      missing.append(group.showsCommits ? .firstCommits : .commits)
    }
    answer = StatisticsAnswer(.noLeader, findings, missing: missing + group.missingLogs)
  }

  /// From the first line in which a server says that it knows no leader to the last one.
  private func ignorance(of history: ServerRecord) -> Finding? {
    let spells = history.troubles.filter {
      [.leaderUnknown, .readDropped, .proposalDropped].contains($0.trouble)
    }
    guard let first = spells.first?.first, let last = spells.last?.last else { return nil }
    return Finding(.knewNoLeader) {
      $0.server = history.server
      $0.count = spells.reduce(0) { $0 + $1.reports }
      $0.duration = DurationBounds(lower: first.bounds(to: last).lower, clock: history.server)
      $0.evidence = [first.position, last.position].uniqued
    }
  }

  private mutating func interval(
    before leaderTerm: LeaderTerm, behind earlier: LeaderTerm?, _ missing: inout [Lack]
  ) -> Finding {
    let end = leaderTerm.firstCommit ?? leaderTerm.begin
    var bounds = DurationBounds(clock: leaderTerm.witness)
    let loss = loss(before: leaderTerm, isFirst: earlier == nil)
    var evidence = [loss?.lost, end].compactMap { $0?.position }
    var unaware: DurationBounds?
    if let loss {
      bounds.lower = loss.lost.bounds(to: end).lower
      if let sign = loss.lastSign { bounds.upper = sign.bounds(to: end).upper }
      let known = DurationBounds(lower: bounds.lower, clock: leaderTerm.witness)
      limit(&bounds, by: earlier, end, leaderTerm)
      // Another leader of either term may have led in between.
      if ([leaderTerm] + [earlier].compactMap { $0 }).contains(where: { !group.rivals(of: $0).isEmpty }) {
        bounds.lower = .unknown
      } else if !bounds.lower.isKnown, known.lower.value ?? 0 >= Self.unawarenessMinimum {
        unaware = known
      }
      if bounds.lower.value ?? 0 > 0, loss.lost.time.isKnown, end.time.isKnown {
        gaps.append(StatisticsTimeline.Gap(from: loss.lost, to: leaderTerm.begin, server: leaderTerm.witness))
      }
    }
    // Who was lost last may be another leader than the one before, of a term that is not shown.
    if let earlier, loss?.unshown ?? earlier.leader == earlier.leader {
      let sign = limitAbove(&bounds, by: earlier, end, leaderTerm, &missing)
      evidence.insert(contentsOf: [sign?.position].compactMap { $0 }, at: 0)
    }
    return Finding(.noLeaderUntil) {
      $0.server = leaderTerm.leader
      $0.term = leaderTerm.term
      $0.earlierTerm = earlier?.term
      $0.turn = leaderTerm.turn > 0 ? leaderTerm.turn : nil
      $0.others = earlier.map { [$0.leader] } ?? []
      $0.duration = bounds
      $0.unaware = unaware
      if !bounds.isKnown, let earlier { $0.estimate = estimate(from: earlier, to: leaderTerm) }
      if let lower = bounds.lower.value, !bounds.upper.isKnown,
        let most = earlier?.lastSign?.bounds(to: end).upper.value, most > lower
      {
        $0.estimate = most
      }
      $0.reason = leaderTerm.firstCommit == nil ? .firstSign : .firstCommit
      if $0.estimate != nil, let from = bounds.isKnown ? earlier?.lastSign : earlier?.end {
        evidence.insert(from.position, at: 0)
      }
      $0.evidence = evidence.uniqued
    }
  }

  /// Nobody led at most from the last line that shows the old leader at work, its own or that of another server; returns it.
  private func limitAbove(
    _ bounds: inout DurationBounds, by earlier: LeaderTerm, _ end: Stamp, _ leaderTerm: LeaderTerm,
    _ missing: inout [Lack]
  ) -> Stamp? {
    var seen: Stamp?
    if !bounds.upper.isKnown {
      let isOnly = group.leaderTerms(of: earlier.leader).allSatisfy { $0.rank == earlier.rank }
      seen = group.history(of: leaderTerm.witness)?.lastSign(of: earlier, isOnly: isOnly)
      if let seen { bounds.upper = seen.bounds(to: end).upper }
    }
    guard let sign = earlier.lastSign else { return seen }
    guard
      let upper = group.offsets.duration(from: sign, of: earlier.leader, to: end, of: leaderTerm.witness)
        .upper
        .value
    else {
      let gap = Lack.offset(earlier.leader, leaderTerm.witness)
      if sign.time.isKnown, !missing.contains(gap) { missing.append(gap) }
      return seen
    }
    // Who still leads behind its successor's election has led nobody for a while, unless it handed over.
    let isCloser =
      earlier.leader == leaderTerm.witness
      || (upper > 0 || earlier.isHandover) && upper < bounds.upper.value ?? .max
    guard isCloser, upper >= bounds.lower.value ?? 0 else { return seen }
    bounds.upper = .known(upper)
    return sign
  }

  /// From the line in which a leader gave way to that of the next term's leader, by two clocks as they stand.
  private func estimate(from earlier: LeaderTerm, to leaderTerm: LeaderTerm) -> Int64? {
    guard !earlier.endIsLate, leaderTerm.witness == leaderTerm.leader, earlier.turn == leaderTerm.turn,
      ledTerms != nil || leaderTerm.term > earlier.term && leaderTerm.term == earlier.term.next
    else { return nil }
    switch earlier.ending {
    case .steppedDown, .higherTerm, .stopped:
      return earlier.end?.duration(to: leaderTerm.firstCommit ?? leaderTerm.begin).value
    case .notShown, .overtaken, .died, .panicked: return nil
    }
  }

  /// A server that knows no leader for less is no news, in nanoseconds.
  private static let unawarenessMinimum: Int64 = 100_000_000

  /// The old leader led to its end, whatever the new one knew of it: nobody led at least from there only.
  ///
  /// The new one led before others heard of it.
  private func limit(
    _ bounds: inout DurationBounds, by earlier: LeaderTerm?, _ end: Stamp, _ leaderTerm: LeaderTerm
  ) {
    guard leaderTerm.witness == leaderTerm.leader else {
      bounds.lower = .unknown
      return
    }
    guard let earlier, earlier.leader != leaderTerm.witness else { return }
    guard let itsEnd = earlier.end else {
      bounds.lower = .unknown
      return
    }
    switch earlier.ending {
    case .overtaken: bounds.lower = .unknown
    case .notShown, .died, .panicked: return
    case .steppedDown, .higherTerm, .stopped:
      let own = group.offsets.duration(
        from: earlier.standstill ?? itsEnd, of: earlier.leader, to: end, of: leaderTerm.witness)
      guard let lower = own.lower.value, let known = bounds.lower.value else {
        bounds.lower = .unknown
        return
      }
      bounds.lower = .known(min(lower, known))
    }
  }

  /// Where the server that shows the new leadership had no leader for certain: since it lost the old one, or campaigned.
  private func loss(before leaderTerm: LeaderTerm, isFirst: Bool) -> LeaderLoss? {
    guard let history = group.history(of: leaderTerm.witness) else { return nil }
    if let loss = history.loss(before: leaderTerm.begin, mayBeLed: { ledTerms?.contains($0) ?? true }) {
      return loss
    }
    if isFirst, let begin = history.clusterBegin(before: leaderTerm.term) { return LeaderLoss(lost: begin) }
    guard leaderTerm.witness == leaderTerm.leader,
      let campaign = group.campaign(of: leaderTerm.leader, in: leaderTerm.term)
    else { return nil }
    var begin = group.campaigns[campaign]
    if campaign > 0, case let round = group.campaigns[campaign - 1], round.server == begin.server,
      round.isPreVote
    {
      begin = round
    }
    return LeaderLoss(lost: begin.begin)
  }

  /// The end of the last leadership, where its leader shows it.
  ///
  /// Which of several leaders of one term was the last is not known: nobody leads only if all have ended.
  private func end() -> Finding? {
    guard let leaderTerm = group.leaderTerms.last else { return nil }
    let last = group.leaderTerms.filter { $0.rank == leaderTerm.rank }
    let reasons = last.compactMap(\.reasonOfLast)
    guard reasons.count == last.count, !group.mayHaveSuccessor(leaderTerm) else { return nil }
    var finding = Finding(.noLeaderSince)
    finding.server = leaderTerm.leader
    finding.others = group.rivals(of: leaderTerm)
    finding.term = leaderTerm.term
    finding.reason = Set(reasons).count == 1 ? reasons.first : nil
    finding.evidence = last.compactMap(\.end?.position)
    let rests = group.servers.compactMap { history -> DurationBounds? in
      let rests = last.map { rest(behind: $0, by: history) }
      guard let shortest = rests.min(by: { $0 ?? 0 < $1 ?? 0 }), let shortest, shortest > 0 else {
        return nil
      }
      return DurationBounds(lower: .known(shortest), clock: history.server)
    }
    finding.duration = rests.max { ($0.lower.value ?? 0) < ($1.lower.value ?? 0) }
    return finding
  }

  /// How long a server's lines go on behind the end of a leadership, by its clock; nil where that is not known.
  private func rest(behind leaderTerm: LeaderTerm, by history: ServerRecord) -> Int64? {
    guard let end = leaderTerm.end, let last = history.segments.last, last.isUp else { return nil }
    if leaderTerm.leader == history.server { return history.leaderless(behind: end)?.lower.value }
    guard let lost = history.segments.last(where: { $0.leader == leaderTerm.leader })?.end,
      let own = history.leaderless(behind: lost)?.lower.value
    else { return nil }
    switch leaderTerm.ending {
    case .notShown, .overtaken, .died, .panicked: return own
    case .steppedDown, .higherTerm, .stopped:
      let bounds = group.offsets.duration(from: end, of: leaderTerm.leader, to: last.last, of: history.server)
      return bounds.lower.value.map { min($0, own) }
    }
  }
}

extension Array where Element: Hashable {
  /// The elements without repetition, in the order of their first appearance.
  package var uniqued: [Element] {
    if count <= 8 { return indices.filter { !self[..<$0].contains(self[$0]) }.map { self[$0] } }
    var seen = Set<Element>(minimumCapacity: Swift.min(count, 1 << 12))
    return filter { seen.insert($0).inserted }
  }
}
