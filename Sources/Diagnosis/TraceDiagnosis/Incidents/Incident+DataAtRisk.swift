import LoggedErrors
package import TraceEvents
package import TraceHistory

/// The incidents that endanger the data of a whole cluster, and that no single ledger shows.
extension Incident {
  /// Whether its plan begins with what to back up.
  package var endangersData: Bool { isOngoing && [.split, .dataAtRisk].contains(impact) }

  /// Whether the present leader may lack writes that other servers have.
  package var isAboutLostWrites: Bool { cause == Cause.lostWrites || cause == Cause.forcedBesideQuorum }

  /// The servers that have data which others may lack; empty if that may be any.
  package var holders: [Party] { impact == .split ? culprits + reporters : reporters }

  /// Two lifetimes of a cluster run at the same time.
  ///
  /// - Parameter evidence: the beginning of the later lifetime, the sign of the earlier one, and further facts.
  package init(_ split: ClusterLifetime.Split, founders: [ServerID], evidence: [any Fact]) {
    let times = evidence.prefix(2).flatMap { $0.lines }.compactMap { $0.time }
    self.init(interval: Interval(spanning: times) ?? .withoutClock)
    cause = .splitCluster
    impact = .split
    isOngoing = split.isOngoing
    culprits = founders.map(Party.server)
    reporters = split.servers.map(Party.server)
    isEffectGuess = !split.isCertain
    assumption = split.isCertain ? nil : .clocksAgree
    self.evidence = evidence
    start = evidence.first?.lines.first
    isDated = !times.isEmpty
  }

  /// A recovery was forced on a cluster that still worked.
  ///
  /// - Parameter evidence: the beginning of the later lifetime, the signs of the earlier one, and further facts.
  package init(_ quorum: ClusterLifetime.AbandonedQuorum, founders: [ServerID], evidence: [any Fact]) {
    let times = evidence.prefix(2).flatMap { $0.lines }.compactMap { $0.time }
    self.init(interval: Interval(spanning: times) ?? .withoutClock)
    cause = .forcedBesideQuorum
    impact = .dataAtRisk
    isOngoing = true
    culprits = founders.map(Party.server)
    reporters = quorum.servers.map(Party.server)
    // The logs show that writes were possible, and not that there were any.
    isEffectGuess = true
    assumption = quorum.evidence == .stoppedLate ? .clocksAgree : nil
    self.evidence = evidence
    start = evidence.first?.lines.first
    isDated = !times.isEmpty
  }

  /// Servers restarted without their data, and a leader may lack writes that only `holders` can still have.
  ///
  /// - Parameters:
  ///   - losses: the incidents of those restarts; not empty.
  ///   - lostCommit: nil unless the loss is proven.
  package init(
    outvoting holders: [ServerID], after losses: [Incident],
    lostCommit: (index: LogIndex, line: SourcePosition)?
  ) {
    let ordered = losses.sorted(byTime: \.interval.begin)
    self.init(interval: ordered.reduce(ordered[0].interval) { $0.union($1.interval) })
    cause = .lostWrites
    impact = .dataAtRisk
    isOngoing = true
    culprits = ordered.flatMap(\.culprits).uniqued
    reporters = holders.map(Party.server)
    isEffectGuess = lostCommit == nil
    assumption = ordered.lazy.compactMap(\.assumption).first
    self.lostCommit = lostCommit
    evidence = ordered.compactMap(\.evidence.first)
    explanations = ordered.flatMap(\.explanations)
    start = ordered[0].start
    isDated = ordered[0].isDated
  }

  /// A violation of safety, which ends at a line, and whose damage is unknown.
  package init(violationAt line: SourcePosition) {
    self.init(interval: line.time.map { Interval(at: $0) } ?? .withoutClock)
    cause = .divergentData
    impact = .dataAtRisk
    isOngoing = true
    isEffectGuess = true
    start = line
    isDated = line.time != nil
  }
}
