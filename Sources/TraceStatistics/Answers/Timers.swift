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
  /// Timeouts that differ by less than a twentieth are not drawn from a useful range.
  private static let spreadDivisor: Int64 = 20

  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    let settings = group.servers.compactMap(setting)
    let timers = group.servers.compactMap(electionTimer)
    let timeout = settings.compactMap(\.timeout).min() ?? timers.compactMap(\.duration?.lower.value).min()
    let measures = group.servers.flatMap { [heartbeats(of: $0, timeout), roundTrips(of: $0, timeout)] }
      .compactMap { $0 }
    let faults = [identicalTimeouts].compactMap { $0 } + group.servers.compactMap(timerNotReset)
    let findings = faults + (timeout.map(troubles) ?? []) + settings + timers + measures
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

  /// The servers whose consecutive elections all began after nearly the same interval, if there are several.
  ///
  /// Raft §5.2. Pre-vote rounds do not count, because some programs repeat them at a fixed rate.
  private var identicalTimeouts: Finding? {
    let regular = group.servers.compactMap { history -> (server: ServerID, waits: [Interval])? in
      let waits = waits(between: group.campaigns(of: history.server).filter { !$0.isPreVote })
      return waits.count >= Self.sampleMinimum ? (history.server, waits) : nil
    }
    let lengths = regular.flatMap(\.waits).map(\.length)
    guard regular.count > 1, let shortest = lengths.min(), let longest = lengths.max(),
      longest - shortest <= shortest / Self.spreadDivisor
    else { return nil }
    return Finding(.identicalTimeouts) {
      ($0.others, $0.count, $0.evidence) = (regular.map(\.server), lengths.count, regular[0].waits[0].lines)
      $0.duration = DurationBounds(lower: .known(shortest), upper: .known(longest), clock: regular[0].server)
    }
  }

  private func timerNotReset(of history: ServerRecord) -> Finding? {
    guard let timer = history.electionTimers.first(where: \.isFaulty), let example = timer.example else {
      return nil
    }
    return Finding(.timerNotReset) {
      ($0.server, $0.count, $0.total) = (history.server, timer.early, timer.timeouts)
      let silence = example.heard.duration(to: example.campaign)
      $0.duration = DurationBounds(lower: silence, upper: silence, clock: history.server)
      $0.evidence = [example.campaign.position, example.heard.position]
    }
  }

  /// The intervals from a campaign that timed out to the next one, shortest first; terms show that none is missing in between.
  private func waits(between own: [Campaign]) -> [Interval] {
    zip(own, own.dropFirst()).compactMap { one, next -> Interval? in
      guard case .again = one.outcome, one.isPreVote == next.isPreVote, next.transferredBy == nil,
        let term = one.term,
        next.term?.rawValue == term.rawValue &+ (one.isPreVote ? 0 : 1)
      else { return nil }
      return Interval(one.begin, next.begin)
    }.filter { $0.length > 0 }.sorted { $0.length < $1.length }
  }

  private func electionTimer(of history: ServerRecord) -> Finding? {
    let waits = waits(between: group.campaigns(of: history.server))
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
