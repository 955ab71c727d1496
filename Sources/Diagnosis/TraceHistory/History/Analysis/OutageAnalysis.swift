import TraceEvents

/// Measures the times without a leader (dissertation §9.2).
///
/// The upper bound counts from the last line of any server that shows the old leader serving. The lower bound
/// counts from the first line that shows that it no longer did.
///
/// The beginning of a log gives no bound, unless the cluster begins there. One server's time without a leader
/// is not an outage, because that server may be partitioned.
///
/// Each bound starts at a moment that these lines show:
///
/// - upper: the last moment at which the old leader still served: its own lines; a follower's last message from it; 250 ms
///   before peers lost their connections; the followers' election timers; the start of a stall; its last contact with a
///   quorum.
/// - lower: the first moment at which it no longer did: its own end; closed or refused connections; the follower whose loss
///   left it without a majority.
package struct OutageAnalysis {
  private let evidence: GroupEvidence
  /// The terms that had a leader; nil if others may have had one too.
  private let ledTerms: Set<Term>?
  /// The missing evidence that would make the bounds tighter.
  package private(set) var missing: [Lack] = []
  /// The parts of the outages that are certain, by the clock of the server that shows the new leader.
  private(set) var gaps: [StatisticsTimeline.Gap] = []

  private var group: GroupRecord { evidence.group }
  private var clock: CommonClock { evidence.clock }

  init(_ evidence: GroupEvidence, hasUnplacedLeaders: Bool) {
    self.evidence = evidence
    let group = evidence.group
    ledTerms = !hasUnplacedLeaders && group.withoutLog.isEmpty ? Set(group.leaderTerms.map(\.term)) : nil
  }

  mutating func outage(before led: LeaderTerm, after earlier: LeaderEndAnalysis?) -> ClusterHistory.Outage {
    let end = clock.sighting(led.firstCommit ?? led.begin, of: led.witness)
    let loss = loss(before: led, isFirst: earlier == nil)
    var outage = ClusterHistory.Outage(previous: earlier?.led.reference, next: led.reference)
    outage.proven = DurationBounds(clock: led.witness)
    outage.end = end.stamp.position
    outage.endsWithCommit = led.firstCommit != nil

    var serving = (loss?.lastSign).asList.map { clock.sighting($0, of: led.witness) }
    // The leader that was lost last may be one whose term no line shows.
    if let earlier, (loss?.unshown).mayEqual(earlier.led.leader) {
      let isOnly = group.leaderTerms(of: earlier.led.leader).allSatisfy { $0.rank == earlier.led.rank }
      if serving.isEmpty, earlier.led.hasTerm,
        let sign = group.history(of: led.witness)?.lastSign(of: earlier.led, isOnly: isOnly)
      {
        serving.append(clock.sighting(sign, of: led.witness))
      }
      serving.removeAll { sign in
        earlier.stopped.contains { clock.isLater(sign, than: $0, by: Thresholds.drift) }
      }
      serving += earlier.serving
    }
    let last = limitAbove(&outage, serving, end)

    let lost = loss.map { clock.sighting($0.lost, of: led.witness) }
    let first = limitBelow(&outage, led, earlier, lost: lost, end)
    if let lost, outage.least == nil, !isContested(led, earlier?.led),
      let time = lost.stamp.bounds(to: end.stamp).least,
      time >= Thresholds.drift
    {
      outage.unaware = DurationBounds(least: time, clock: led.witness)
    }
    if let time = first?.time, let line = first?.stamp.position, outage.least.isOver(.zero) {
      let own = time - clock.shift(of: led.witness)
      gaps.append(
        StatisticsTimeline.Gap(
          from: Stamp(position: line, time: .known(own)), to: led.begin, server: led.witness))
    }
    outage.start = ClusterHistory.Moment(earliest: last, latest: first ?? (earlier == nil ? nil : end))
    outage.lines =
      [last, first ?? lost].compactMap { $0?.stamp.position }.filter { $0 != end.stamp.position }.uniqued + [
        end.stamp.position
      ]
    return outage
  }

  /// Sets the upper bounds, and returns the line that gives the tightest.
  private mutating func limitAbove(
    _ outage: inout ClusterHistory.Outage, _ serving: [Sighting], _ end: Sighting
  ) -> Sighting? {
    var best: Sighting?
    for sighting in serving {
      guard let upper = clock.provenDuration(from: sighting, to: end).most,
        !outage.most.isAtMost(upper)
      else { continue }
      outage.proven?.most = upper
      best = sighting
    }
    // Messages with timestamps in whole seconds relate two clocks too loosely to be the only bound.
    for sighting in serving
    where sighting.server != end.server
      && (end.stamp.delayMaximum > .zero || !clock.provenDuration(from: sighting, to: end).upper.isKnown)
    {
      guard let upper = clock.assumedDuration(from: sighting, to: end)?.upper, !outage.most.isAtMost(upper)
      else { continue }
      outage.assumedMaximum = upper
      best = sighting
    }
    if outage.assumedMaximum != nil, let best, !missing.contains(.offset(best.server, end.server)) {
      missing.append(.offset(best.server, end.server))
    }
    return best
  }

  /// Sets the lower bounds, and returns the line that gives the tightest.
  ///
  /// - Parameter lost: since when the new leader certainly had no leader.
  private func limitBelow(
    _ outage: inout ClusterHistory.Outage, _ led: LeaderTerm, _ earlier: LeaderEndAnalysis?,
    lost: Sighting?, _ end: Sighting
  ) -> Sighting? {
    // A leader is in office before its followers hear of it.
    guard led.isShownByLeader, !isContested(led, earlier?.led) else { return nil }
    var stopped = earlier?.stopped ?? []
    if earlier.map({ $0.led.leader == led.leader || [.killed, .fatalError].contains($0.reason) }) ?? true {
      stopped += lost.asList
    }
    // Another server may have led in between, until the new leader certainly had none.
    var limit = Duration.unbounded
    if let earlier, !isDirectSuccessor(led, of: earlier.led) {
      guard let time = lost?.stamp.bounds(to: end.stamp).least else { return nil }
      limit = time
    }
    var best: Sighting?
    // Proven bounds come first; one that assumes that the clocks agree is used only if it is tighter.
    for isProven in [true, false] {
      for sighting in stopped {
        let proven = clock.provenDuration(from: sighting, to: end).least
        guard isProven == (proven != nil),
          let lower = (proven ?? clock.assumedDuration(from: sighting, to: end)?.lower).map({ min($0, limit) }
          ),
          !outage.least.isAtLeast(lower), isProven || lower > .zero, !outage.most.isUnder(lower)
        else { continue }
        if isProven { outage.proven?.least = lower } else { outage.assumedMinimum = lower }
        best = lower == limit ? lost : sighting
      }
    }
    return best
  }

  /// Whether either term had a second leader, which may have led in between.
  private func isContested(_ led: LeaderTerm, _ earlier: LeaderTerm?) -> Bool {
    ([led] + earlier.asList).contains { !group.rivals(of: $0).isEmpty }
  }

  /// Whether no other server can have led between two leaderships.
  private func isDirectSuccessor(_ led: LeaderTerm, of earlier: LeaderTerm) -> Bool {
    guard led.hasTerm else { return evidence.hasAllLogs }
    return led.turn == earlier.turn && led.term > earlier.term && led.term == earlier.term.next
  }

  /// Since when the server that shows a leadership certainly had no leader: since it lost the old one, or campaigned.
  private func loss(before led: LeaderTerm, isFirst: Bool) -> LeaderLoss? {
    guard let record = group.history(of: led.witness) else { return nil }
    if let loss = record.loss(before: led.begin, mayBeLed: { ledTerms?.contains($0) ?? true }) { return loss }
    if isFirst, let begin = record.clusterBegin(before: led.term) { return LeaderLoss(lost: begin) }
    guard led.isShownByLeader, let place = group.winningCampaign(of: led) else { return nil }
    return LeaderLoss(lost: group.firstAttempt(of: place).begin)
  }

  /// The outage after the last leadership; of several leaders of the last term, all must have ended.
  func finalOutage(after last: [LeaderEndAnalysis]) -> ClusterHistory.Outage? {
    guard let analysis = last.last, last.allSatisfy({ $0.reason != nil }),
      !group.mayHaveSuccessor(analysis.led)
    else { return nil }
    var outage = ClusterHistory.Outage(previous: analysis.led.reference, next: nil)
    outage.rivals = group.rivals(of: analysis.led)
    if last.allSatisfy({ $0.reason == analysis.reason }) { outage.reason = analysis.reason }
    outage.start = ClusterHistory.Moment(earliest: analysis.serving.latest, latest: analysis.stopped.earliest)
    outage.lines = last.compactMap { ($0.led.end ?? $0.stopped.earliest?.stamp)?.position }
    let rests = group.servers.compactMap { record -> DurationBounds? in
      let shortest = last.map { rest(after: $0.led, in: record) ?? .zero }.min()
      return shortest.isOver(.zero) ? DurationBounds(least: shortest, clock: record.server) : nil
    }
    outage.proven = rests.max { $0.least ?? .zero < $1.least ?? .zero }
    return outage
  }

  /// How long a server's lines continue without a leader after the end of a leadership, by its own clock.
  private func rest(after led: LeaderTerm, in record: ServerRecord) -> Duration? {
    guard let end = led.end, let last = record.segments.last, last.isUp else { return nil }
    if led.leader == record.server { return record.leaderless(after: end) }
    guard let lost = record.segments.last(where: { $0.leader == led.leader })?.end,
      let own = record.leaderless(after: lost)
    else { return nil }
    if led.endsWithRestart { return own }
    return group.offsets.duration(from: end, of: led.leader, to: last.last, of: record.server).least.map {
      min($0, own)
    }
  }
}
