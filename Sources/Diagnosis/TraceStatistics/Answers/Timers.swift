import LoggedErrors
import TraceEvents
import TraceHistory

/// Reports each server's election timeout and heartbeat interval, and the operations that are too slow for them.
///
/// Raft §5.6: a round of messages, with its writes to disk, should take an order of magnitude less than the election timeout.
///
/// Timeouts are randomized above the configured value, so anything too slow for the shortest observed timeout is also too slow
/// for the configured one. Each duration uses one server's clock.
struct Timers {
  /// The number of round trips, and of heartbeat intervals, that should fit into an election timeout.
  private static let roundTripsPerTimeout = 10
  private static let heartbeatsPerTimeout = 2
  /// The fewest samples that give a meaningful median.
  private static let sampleMinimum = 3
  /// Timeouts that differ by less than a twentieth are not drawn from a useful range.
  private static let spreadDivisor = 20

  let group: GroupRecord

  var answer: StatisticsAnswer {
    let settings = group.servers.compactMap(setting)
    // A recorder logs a vote request when it leaves, which may be long after the timer fired.
    let timers = group.isRecordedTest ? [] : group.servers.compactMap(electionTimer)
    let timeout = settings.map(\.timeout).min() ?? timers.compactMap(\.duration.least).min()
    let measures = group.servers.flatMap { [heartbeats(of: $0, timeout), roundTrips(of: $0, timeout)] }
    let findings = [any Fact](
      joining: identicalTimeouts.asList, group.servers.compactMap(timerNotReset), timeout.map(troubles) ?? [],
      settings, timers, measures.compactMap(\.self))
    guard !findings.isEmpty else { return .notObservable(.timers, group.hasTimes ? [.timers] : [.times]) }
    return StatisticsAnswer(.timers, findings, missing: (timeout == nil ? [.timers] : []) + group.missingLogs)
  }

  private func setting(of history: ServerRecord) -> TimerSetting? {
    let sign = history.signs.last { $0.notice == .electionTimeout && $0.longest != nil }
    guard let sign, let timeout = sign.longest else { return nil }
    return TimerSetting(server: history.server, timeout: timeout, lines: [sign.longestAt.position])
  }

  /// The servers whose consecutive elections all began after nearly the same interval, if there are several.
  ///
  /// Raft §5.2. Pre-vote rounds do not count, because some programs repeat them at a fixed rate.
  private var identicalTimeouts: IdenticalTimeouts? {
    let regular = group.servers.compactMap { history -> (server: ServerID, waits: [Interval])? in
      let waits = waits(between: group.campaigns(of: history.server).filter { !$0.isPreVote })
      return waits.count >= Self.sampleMinimum ? (history.server, waits) : nil
    }
    let lengths = regular.flatMap(\.waits).map(\.length)
    guard regular.count > 1, let shortest = lengths.min(), let longest = lengths.max(),
      longest - shortest <= shortest / Self.spreadDivisor
    else { return nil }
    return IdenticalTimeouts(
      servers: regular.map(\.server), count: lengths.count,
      duration: DurationBounds(least: shortest, most: longest, clock: regular[0].server),
      lines: regular[0].waits[0].lines)
  }

  private func timerNotReset(of history: ServerRecord) -> EarlyElections? {
    guard let timer = history.electionTimers.first(where: \.isFaulty), let example = timer.example else {
      return nil
    }
    return EarlyElections(
      server: history.server, count: timer.early, total: timer.timeouts,
      silence: DurationBounds(exactly: example.heard.duration(to: example.campaign), clock: history.server),
      lines: [example.campaign.position, example.heard.position])
  }

  /// The intervals from a campaign that timed out to the next one, shortest first; terms show that none is missing in between.
  private func waits(between own: [Campaign]) -> [Interval] {
    zip(own, own.dropFirst()).compactMap { one, next -> Interval? in
      guard case .again = one.outcome, one.isPreVote == next.isPreVote, next.transferredBy == nil,
        let term = one.term,
        next.term?.rawValue == term.rawValue &+ (one.isPreVote ? 0 : 1)
      else { return nil }
      return Interval(one.begin, next.begin)
    }.filter { $0.length > .zero }.sorted { $0.length < $1.length }
  }

  private func electionTimer(of history: ServerRecord) -> ElectionTimeouts? {
    let waits = waits(between: group.campaigns(of: history.server))
    guard let shortest = waits.first, let longest = waits.last else { return nil }
    return ElectionTimeouts(
      server: history.server, count: waits.count,
      duration: DurationBounds(
        least: shortest.length, most: longest.length, clock: history.server),
      lines: (shortest.lines + longest.lines).uniqued)
  }

  private func heartbeats(of history: ServerRecord, _ timeout: Duration?) -> MessageTiming? {
    let intervals = history.works.reduce(into: Durations()) { $0.add($1.heartbeatIntervals) }
    guard intervals.count >= Self.sampleMinimum, let line = history.works.compactMap(\.lastHeartbeat).last
    else { return nil }
    let median = intervals.quantile(0.5)
    return MessageTiming(
      kind: .heartbeatInterval, server: history.server, count: intervals.count, median: median,
      tooShortTimeout: timeout.flatMap { median > $0 / Self.heartbeatsPerTimeout ? $0 : nil },
      lines: [line.position])
  }

  /// The median time from RequestVote to its reply, which includes the voter's disk write.
  ///
  /// Pre-votes are left out, because their replies do not identify the round.
  private func roundTrips(of history: ServerRecord, _ timeout: Duration?) -> MessageTiming? {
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
    let limit = timeout.map { $0 / Self.roundTripsPerTimeout }
    let isSlow = trips.count >= Self.sampleMinimum && limit.isUnder(median.length)
    return MessageTiming(
      kind: .voteRoundTrip, server: history.server, count: trips.count, median: median.length,
      tooShortTimeout: isSlow ? timeout : nil,
      lines: median.lines)
  }

  /// Each server's longest delay that exceeded its last logged election timeout, or `timeout` if it logged none.
  private func troubles(longerThan timeout: Duration) -> [LongDelay] {
    group.servers.compactMap { history in
      var setting = timeout
      var worst: LongDelay?
      for sign in history.signs {
        guard let length = sign.longest else { continue }
        if sign.notice == .electionTimeout { setting = length }
        guard let trouble = sign.trouble, [.slowDisk, .stalled, .lateHeartbeat].contains(trouble),
          length > max(setting, worst?.length ?? .zero)
        else { continue }
        worst = LongDelay(
          server: history.server, trouble: trouble, length: length, timeout: setting,
          lines: [sign.longestAt.position])
      }
      return worst
    }.sorted { $0.length > $1.length }
  }

  /// The time between two lines of one server.
  private struct Interval {
    var length: Duration
    var lines: [SourcePosition]

    /// Fails if the lines have no timestamps or only whole seconds, which are too coarse for timers.
    init?(_ begin: Stamp, _ end: Stamp) {
      guard let length = begin.duration(to: end), begin.delayMaximum == .zero || end.delayMaximum == .zero
      else { return nil }
      self.length = length
      lines = [begin.position, end.position]
    }
  }
}
