package import TraceCore

/// The incidents that endanger the data of a whole cluster, and that no single ledger shows.
extension Incident {
  /// Whether its plan begins with what to back up.
  package var endangersData: Bool { isOngoing && [.split, .dataAtRisk].contains(impact) }

  /// The servers that have data which others may lack; empty if that may be any.
  package var holders: [Party] { impact == .split ? culprits + reporters : reporters }

  /// Two lifetimes of a cluster run at the same time.
  ///
  /// - Parameter evidence: the beginning of the later lifetime, the sign of the earlier one, and further facts.
  package init(_ split: ClusterLifetime.Split, founders: [ServerID], evidence: [any Fact]) {
    let times = evidence.prefix(2).flatMap { $0.lines }.compactMap { $0.time }
    self.init(interval: Interval(spanning: times) ?? .withoutClock)
    (cause, impact, isOngoing) = (.splitCluster, .split, split.isOngoing)
    (culprits, reporters) = (founders.map(Party.server), split.servers.map(Party.server))
    (isEffectGuess, assumption) = (!split.isCertain, split.isCertain ? nil : .clocksAgree)
    self.evidence = evidence
    (start, isDated) = (evidence.first?.lines.first, !times.isEmpty)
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
    (cause, impact, isOngoing) = (.lostWrites, .dataAtRisk, true)
    (culprits, reporters) = (ordered.flatMap(\.culprits).uniqued, holders.map(Party.server))
    (isEffectGuess, assumption) = (lostCommit == nil, ordered.lazy.compactMap(\.assumption).first)
    self.lostCommit = lostCommit
    evidence = ordered.compactMap(\.evidence.first)
    explanations = ordered.flatMap(\.explanations)
    (start, isDated) = (ordered[0].start, ordered[0].isDated)
  }

  /// A violation of safety, which ends at a line, and whose damage is unknown.
  package init(violationAt line: SourcePosition) {
    self.init(interval: line.time.map { Interval(at: $0) } ?? .withoutClock)
    (cause, impact, isOngoing) = (.divergentData, .dataAtRisk, true)
    isEffectGuess = true
    (start, isDated) = (line, line.time != nil)
  }
}
