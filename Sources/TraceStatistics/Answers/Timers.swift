import TraceCore

/// Tells the election timeout and heartbeat interval of each server, and what takes too long for them.
///
/// Raft §5.6: a round of messages, with its writes to disk, should take an order of magnitude less than the election timeout.
///
/// Timeouts are drawn at random above their setting, so the shortest that is seen is no shorter than that: what is too slow for it is
/// too slow for the setting. Each duration is by one server's clock.
struct Timers {
  /// How many of each should fit into an election timeout.
  private static let roundTripsPerTimeout: Int64 = 10
  private static let heartbeatsPerTimeout: Int64 = 2
  /// A median of fewer says nothing.
  private static let sampleMinimum = 3

  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    let settings = group.servers.compactMap(setting)
    let timers = group.servers.compactMap(electionTimer)
    let timeout = settings.compactMap(\.timeout).min() ?? timers.compactMap(\.duration?.lower.value).min()
    let measures = group.servers.flatMap { [heartbeats(of: $0, timeout), roundTrips(of: $0, timeout)] }
      .compactMap { $0 }
    let findings = (timeout.map(troubles) ?? []) + settings + timers + measures
    guard !findings.isEmpty else { return .notObservable(.timers, group.hasTimes ? [.timers] : [.times]) }
    return StatisticsAnswer(.timers, findings, missing: (timeout == nil ? [.timers] : []) + group.missingLogs)
  }

  private func setting(of history: ServerRecord) -> Finding? {
    guard let told = history.troubles.last(where: { $0.trouble == .electionTimeout && $0.longest != nil })
    else { return nil }
    return Finding(.timerSetting) {
      ($0.server, $0.timeout, $0.evidence) = (history.server, told.longest, [told.longestAt.position])
    }
  }

  /// From a campaign that nothing ended to the next one; terms show that none is missing between them.
  private func electionTimer(of history: ServerRecord) -> Finding? {
    let own = group.campaigns.filter { $0.server == history.server }
    let waits = zip(own, own.dropFirst()).compactMap { one, next -> Interval? in
      guard case .again = one.outcome, one.isPreVote == next.isPreVote, next.transferredBy == nil,
        let term = one.term,
        next.term?.rawValue == term.rawValue &+ (one.isPreVote ? 0 : 1)
      else { return nil }
      return Interval(one.begin, next.begin)
    }.filter { $0.length > 0 }.sorted { $0.length < $1.length }
    guard let shortest = waits.first, let longest = waits.last else { return nil }
    return Finding(.electionTimer) {
      ($0.server, $0.count) = (history.server, waits.count)
      $0.duration = DurationBounds(
        lower: .known(shortest.length), upper: .known(longest.length), clock: history.server)
      $0.evidence = (shortest.lines + longest.lines).uniqued
    }
  }

  private func heartbeats(of history: ServerRecord, _ timeout: Int64?) -> Finding? {
    let intervals = history.works.reduce(into: Durations()) { $0.add($1.heartbeatIntervals) }
    guard intervals.count >= Self.sampleMinimum, let line = history.works.compactMap(\.lastHeartbeat).last
    else { return nil }
    let median = intervals.quantile(0.5)
    return Finding(.heartbeatTimer) {
      ($0.server, $0.count, $0.evidence) = (history.server, intervals.count, [line.position])
      $0.duration = DurationBounds(lower: .known(median), upper: .known(median), clock: history.server)
      if let timeout, median > timeout / Self.heartbeatsPerTimeout { $0.timeout = timeout }
    }
  }

  /// From a request for a vote to its answer, which the voter writes to disk first.
  ///
  /// Answers to pre-votes do not say of which round.
  private func roundTrips(of history: ServerRecord, _ timeout: Int64?) -> Finding? {
    var asked: [ServerID: Milestone] = [:]
    var trips: [Interval] = []
    for milestone in history.milestones {
      if case .asked(let voter?, isPreVote: false, _, _) = milestone.kind { asked[voter] = milestone }
      guard case .answered(let voter, isPreVote: false, _) = milestone.kind,
        let request = asked.removeValue(forKey: voter),
        request.term == milestone.term, let trip = Interval(request.stamp, milestone.stamp)
      else { continue }
      trips.append(trip)
    }
    guard !trips.isEmpty else { return nil }
    let median = trips.sorted { $0.length < $1.length }[(trips.count - 1) / 2]
    return Finding(.roundTrip) {
      ($0.server, $0.count, $0.evidence) = (history.server, trips.count, median.lines)
      $0.duration = DurationBounds(
        lower: .known(median.length), upper: .known(median.length), clock: history.server)
      if let timeout, trips.count >= Self.sampleMinimum, median.length > timeout / Self.roundTripsPerTimeout {
        $0.timeout = timeout
      }
    }
  }

  /// The longest trouble of each server that outlasted the timeout: the one that it had told last, or else this one.
  private func troubles(longerThan timeout: Int64) -> [Finding] {
    group.servers.compactMap { history in
      var setting = timeout
      var worst: (spell: TroubleSpell, timeout: Int64)?
      for spell in history.troubles {
        guard let length = spell.longest else { continue }
        if spell.trouble == .electionTimeout { setting = length }
        if [.slowDisk, .stalled, .lateHeartbeat].contains(spell.trouble),
          length > max(setting, worst?.spell.longest ?? 0)
        {
          worst = (spell, setting)
        }
      }
      guard let (spell, timeout) = worst else { return nil }
      return Finding(.slowerThanTimer) {
        ($0.server, $0.trouble, $0.longest, $0.timeout) = (
          history.server, spell.trouble, spell.longest, timeout
        )
        $0.evidence = [spell.longestAt.position]
      }
    }.sorted { $0.longest ?? 0 > $1.longest ?? 0 }
  }

  /// The time between two lines of one server.
  private struct Interval {
    var length: Int64
    var lines: [SourcePosition]

    /// nil where the lines have no times, or whole seconds, which are too coarse for timers.
    init?(_ begin: Stamp, _ end: Stamp) {
      guard let length = begin.duration(to: end).value, begin.delayMaximum == 0 || end.delayMaximum == 0
      else { return nil }
      self.length = length
      lines = [begin.position, end.position]
    }
  }
}
