import LoggedErrors
import TraceEvents
import TraceHistory
import TraceIO

/// Lays the claims about a server over the roles that lines show; a worse fault covers a lesser one.
struct ServerTimelineBuilder {
  private typealias Period = ServerTimeline.Period
  private typealias Condition = ServerTimeline.Condition

  private let party: Party
  private let ledger: Ledger
  private let seen: Observations
  private let processes: [ClusterHistory.Process]
  private var periods: [Period] = []
  private var downtimes: [Int: Period] = [:]
  /// The times that replace stray timestamps.
  private var repairs: [SourcePosition: WallTime] = [:]

  var timeline: ServerTimeline {
    ServerTimeline(party: party, periods: joined, health: health, processes: processes, downtimes: downtimes)
  }

  init(_ party: Party, _ spans: [StatisticsTimeline.Span], _ ledger: Ledger, _ seen: Observations) {
    self.party = party
    self.ledger = ledger
    self.seen = seen
    processes = party.server.map { seen.diagnosedProcesses(of: $0, ledger) } ?? []
    addRoles(spans)
    let health = health
    let role = finalRole(after: spans.last)
    if let last = periods.last { periods.cover(with: role.part(from: last.during.end)) }
    let partitions = recordedPartitions
    for (timeout, silence) in silences
    where !partitions.contains(where: { $0.during.overlaps(silence.during) }) {
      if let timeout { periods.cover(with: timeout) }
      periods.cover(with: silence)
    }
    if health.condition == .failing { periods.cover(with: health, sparing: [.leader]) }
    for fault in commonStops + pauses + addDowntimes() + absences + removals { periods.cover(with: fault) }
    for link in failedLinks { periods.cover(with: link, sparing: [.leader, .down, .paused, .removed]) }
    for partition in partitions { periods.cover(with: partition, sparing: [.down, .removed]) }

    // These three say more about a server that has neither a known fault nor the leadership.
    let isRefined =
      [.silent, .cutOff, .possiblyDown].contains(periods.last?.condition)
      || ledger.holds(.absent, about: party)
    if health.condition.isFault {
      end(with: health)
    } else if role.condition == .leader || !isRefined {
      end(with: role)
    }
  }

  /// Makes a condition the one that holds when the logs end.
  private mutating func end(with final: Period) {
    if let last = periods.last, (last.condition, last.isGuess) == (final.condition, final.isGuess) { return }
    periods.append(final.part(from: max(seen.end, endOfPeriods)))
  }

  private var endOfPeriods: WallTime { periods.last?.during.end ?? .distantPast }

  private func claims(_ kind: Proposition.Kind) -> [Claim] {
    ledger.all(kind, about: party).filter { $0.says.subjects == [party] }
  }

  private func period(
    _ condition: Condition, _ from: WallTime, _ to: WallTime, isGuess: Bool = false, line: SourcePosition?
  ) -> Period {
    Period(condition: condition, during: Interval(from, max(from, to)), isGuess: isGuess, line: line)
  }

  /// Converts a time from the clock of a line's writer to the common clock.
  private func time(_ time: WallTime?, by line: SourcePosition?) -> WallTime? {
    guard let time, var line else { return nil }
    if let repaired = repairs[line] { return repaired }
    line.time = time
    guard let record = seen.record(of: party), record.files.contains(line.file) else {
      return min(seen.time(line), seen.end)
    }
    return min(time + seen.evidence.clock.shift(of: record.server), seen.end)
  }

  private func bounds(_ moment: ClusterHistory.Moment?) -> (earliest: WallTime?, latest: WallTime?) {
    (time(moment?.earliest, by: moment?.lines.first), time(moment?.latest, by: moment?.lines.last))
  }

  /// The periods with equal neighbours joined, except the downtimes of two processes.
  private var joined: [Period] {
    periods.reduce(into: []) { joined, period in
      var period = period
      if let last = joined.last, last.during.end >= period.during.begin,
        (last.condition, last.isGuess, last.term) == (period.condition, period.isGuess, period.term),
        last.condition != .down || last.line == period.line
      {
        period.during = last.during.union(period.during)
        period.line = last.line
        joined.removeLast()
      }
      joined.append(period)
    }
  }

  // MARK: - When the logs end

  private var health: Period {
    let leads = ledger.holds(.leads, about: party)
    let claims = ledger.current(.removed, .down, .unreachable, .failing, .cannotJoin, .runs, about: party)
    if claims.isEmpty, ledger.holds(.absent, about: party), let seal = absences.last,
      seal.condition == .unreachable
    {
      return seal
    }
    guard let claim = claims.first(where: { !leads || $0.kind == .runs }) else {
      return period(.unknown, seen.end, seen.end, line: nil)
    }
    let conditions: [Proposition.Kind: Condition] = [
      .removed: .removed, .down: .down, .unreachable: .unreachable, .runs: .up,
    ]
    var health = Period(conditions[claim.kind] ?? .failing, by: claim)
    // The claim is only that the server logs errors, and the condition adds that they keep it from working.
    health.isGuess = claim.isGuess || claim.kind == .failing
    health.line = health.line ?? ledger.derivation(of: [claim]).last { $0.fact is Problem }?.lines.last
    return health
  }

  /// The role after the server's last line about Raft, which only a claim carries to the end of the logs.
  private func finalRole(after last: StatisticsTimeline.Span?) -> Period {
    var role = period(.unknown, .distantPast, seen.end, line: last?.begin.position)
    guard let claim = ledger.current(.leads, .lacksLeader, .runs, about: party).first else { return role }
    role.condition =
      switch (claim.kind, last?.state) {
      case (.leads, _): .leader
      case (.lacksLeader, .candidate): .candidate
      case (.lacksLeader, _): .leaderless
      case (_, .follower), (_, .leaderless): .follower
      case (_, .learner): .learner
      default: .up
      }
    role.isGuess = claim.isGuess
    role.claim = claim.id
    if role.condition != .up { role.term = claim.kind == .leads ? claim.says.term : last?.term }
    return role
  }

  // MARK: - Roles

  private mutating func addRoles(_ spans: [StatisticsTimeline.Span]) {
    let stamps = spans.flatMap { [$0.begin, $0.end] }
    let shift = seen.record(of: party).map { seen.evidence.clock.shift(of: $0.server) } ?? .zero
    let logged = stamps.map { $0.time.value.map { $0 + shift } }
    let times = StrayTimes.repaired(logged).compactMap { $0 }
    guard !times.isEmpty else { return }
    for i in StrayTimes.places(in: logged) { repairs[stamps[i].position] = times[i] }
    for i in spans.indices.sorted(by: { times[2 * $0] < times[2 * $1] }) {
      let condition = Condition(spans[i].state)
      var role = period(condition, times[2 * i], times[2 * i + 1], line: spans[i].begin.position)
      role = role.part(from: endOfPeriods)
      role.term = spans[i].term
      switch spans[i].state {
      case .followed: periods += followed(role, spans[i].leadership).filter { $0.during.length > .zero }
      case .leaderless: periods += withoutNamedLeader(role)
      // The line of a stop only begins the downtime that follows it.
      case .down where role.during.length == .zero: break
      default: periods.append(role)
      }
    }
  }

  /// A leadership that only followers show is a fact up to its earliest possible end, and then a guess.
  ///
  /// Followers notice the loss of a leader only after a timeout, so the last part is not even a guess.
  private func followed(_ role: Period, _ leadership: Int?) -> [Period] {
    var probable = role
    var unknown = role
    probable.isGuess = true
    unknown.condition = .unknown
    guard let leadership else { return [probable] }
    guard let end = seen.history.leaderships[leadership].end else {
      return [ledger.current(.leads, about: party).first?.isGuess == false ? role : probable]
    }
    let served = bounds(end.moment).earliest ?? .distantPast
    let missed = max(served, role.during.end - Thresholds.present)
    return [role.part(to: served), probable.part(from: served, to: missed), unknown.part(from: missed)]
  }

  /// A follower that starts no election beside a leader has found it, which some systems never log.
  private func withoutNamedLeader(_ role: Period) -> [Period] {
    let all = seen.history.leaderships
    let first = all.partitioningIndex { !$0.hasCertainlyEnded(by: role.during.begin) }
    guard let office = all[first...].prefix(2).first(where: { $0.leader != party.server }),
      case var found = role.part(from: seen.time(office.start)), found.during.length > Thresholds.present,
      !claims(.lacksLeader).contains(where: { $0.during.overlaps(found.during, slack: -Thresholds.present) })
    else { return [role] }
    found.condition = .follower
    return [role.part(to: found.during.begin), found].filter { $0.during.length > .zero }
  }

  // MARK: - Faults

  /// A leader that its followers stopped hearing is silent until it logs another role, which is always a guess.
  ///
  /// Followers notice that only after a timeout, so its role is unknown for a while before.
  private var silences: [(timeout: Period?, silence: Period)] {
    claims(.leadershipEnded).compactMap { claim -> (timeout: Period?, silence: Period)? in
      guard let end = claim.leadershipEnd, end.reason == .silent, let from = bounds(end.moment).latest
      else { return nil }
      let next = periods.overlapping(Interval(from, .distantFuture)).first { role in
        if role.condition == .leader { return role.term != end.leadership.term }
        return ![.unknown, .up].contains(role.condition)
      }
      let until = next?.during.begin ?? seen.end
      let silence = period(.silent, from, until, isGuess: true, line: end.lines.first)
      let served = max(bounds(end.moment).earliest ?? .distantPast, from - Thresholds.present)
      let hasLedBefore = periods.overlapping(Interval(served, from)).contains { role in
        role.condition == .leader && role.during.begin < served
      }
      return (hasLedBefore ? period(.unknown, served, from, line: nil) : nil, silence)
    }
  }

  /// The times in which a tester says that it had cut the server off.
  private var recordedPartitions: [Period] {
    guard let server = party.server else { return [] }
    return seen.group.test.partitions(of: server, among: seen.group.participants).compactMap { partition in
      guard let begin = time(partition.begin.time, by: partition.begin) else { return nil }
      return period(.cutOff, begin, time(partition.end?.time, by: partition.end) ?? seen.end, line: nil)
    }
  }

  /// From the last line before all servers stopped to the first sign of this one's end.
  private var commonStops: [Period] {
    ledger.all(.allStopped).compactMap { stop in
      ledger.premises(of: stop).first { $0.subject == party }.map {
        period(.possiblyDown, stop.during.begin, $0.during.begin, line: $0.lines.last)
      }
    }
  }

  private var absences: [Period] {
    claims(.absent).map { Period(ledger.reason(for: $0) == Cause.sealed ? .unreachable : .silent, by: $0) }
  }

  private var pauses: [Period] {
    guard let record = seen.record(of: party) else { return [] }
    return record.standstills.compactMap { pause in
      let line = pause.longestAt.position
      return time(line.time, by: line).map { period(.paused, $0 - (pause.longest ?? .zero), $0, line: line) }
    }
  }

  private var removals: [Period] {
    let changes = seen.history.membershipChanges.filter { $0.server == party.server }
    let times = changes.map { seen.time($0.lines.first) } + [seen.end]
    return claims(.removed).map { Period(.removed, by: $0) }.filter { _ in changes.last?.kind != .removed }
      + changes.indices.filter { changes[$0].kind == .removed }.map {
        period(.removed, times[$0], times[$0 + 1], line: changes[$0].lines.first)
      }
  }

  /// The claims that the server is down, and the time between two processes that they leave open.
  private mutating func addDowntimes() -> [Period] {
    let loops = claims(.down).filter(\.isCrashLoop)
    var downs = Dictionary(claims(.down).filter { !$0.isCrashLoop }.map { ($0.lines.first, $0) }) {
      first, _ in
      first
    }
    var gaps = loops.map { Period(.down, by: $0) }
    for (i, process) in processes.enumerated() {
      let next = processes.dropFirst(i + 1).first.map {
        time($0.start?.time, by: $0.start) ?? bounds($0.end?.moment).earliest
      }
      guard let end = process.end, let until = next ?? seen.end else { continue }
      if let loop = loops.first(where: { $0.covers(end, of: process, at: bounds(end.moment).earliest) }) {
        let whole = Period(.down, by: loop)
        continueRole(until: whole.during.begin)
        // The whole downtime belongs to the end with which it began.
        let isFirst = end.moment.lines.contains(loop.lines[0])
        downtimes[i] = isFirst ? whole : whole.part(from: bounds(end.moment).earliest ?? until, to: until)
        continue
      }
      let claim = end.moment.lines.first { downs[$0] != nil }.flatMap { downs.removeValue(forKey: $0) }
      if let earliest = bounds(end.moment).earliest { continueRole(until: earliest) }
      var gap = gap(after: end, claim, until: until)
      // Only a claim keeps a server down until the logs end.
      if next == nil, claim == nil, !gap.isEmpty {
        gap[0].condition = .possiblyDown
        gap[0].isGuess = false
      }
      downtimes[i] = gap.first { $0.during.length > .zero }
      gaps += gap
    }
    return gaps + downs.values.sorted { $0.id < $1.id }.map { Period(.down, by: $0) }
  }

  /// A follower keeps its role after its last line, as long as its peers show that it ran.
  private mutating func continueRole(until time: WallTime) {
    let i = periods.partitioningIndex { $0.during.begin >= time } - 1
    guard i > 0, periods[i].condition == .unknown, [.follower, .learner].contains(periods[i - 1].condition)
    else { return }
    periods[i].during.begin = min(time, periods[i].during.end)
    periods[i - 1].during.end = periods[i].during.begin
  }

  /// The downtime after a process as far as its claim covers it, and the unknown rest until the next process.
  private func gap(after end: ClusterHistory.ProcessEnd, _ claim: Claim?, until next: WallTime) -> [Period] {
    let (earliest, latest) = bounds(end.moment)
    let line = end.moment.lines.last
    let dated = claim.flatMap { $0.isPastMoment ? nil : $0 }
    guard let shown = latest ?? earliest else { return [] }
    let from = dated?.during.begin ?? shown
    let to = min(claim?.during.end ?? next, next)
    // A process that has started runs, although Raft may start much later.
    let hasStarted = claim.map(ledger.premises)?.contains { $0.kind == .started } == true
    let rest = period(hasStarted ? .unknown : .possiblyDown, to, next, line: line)
    guard from < to else {
      // Only the next start shows the end, so the server may have been down since its last sign of life.
      let sign = periods.overlapping(Interval(.distantPast, to)).last { period in
        // Followers that were killed together with their leader never log its loss.
        let isOnlyFollowed = period.condition == .leader && period.isGuess
        return !isOnlyFollowed && ![.unknown, .down].contains(period.condition)
      }
      return [
        period(.possiblyDown, max(earliest ?? to, sign?.during.end ?? .distantPast), to, line: line), rest,
      ]
    }
    // Without a claim that dates the end, a peer's line shows it only if the two clocks agree.
    let isOwnLine = [.shutdown, .fatalError].contains(end.manner) || earliest == latest
    var down = period(.down, from, to, isGuess: dated?.isGuess ?? !isOwnLine, line: line)
    down.claim = claim?.id
    // The downtime of a killed process is only a lower bound, unless its end is known closely.
    let isEndKnownClosely = earliest.map { from - $0 }.isAtMost((to - from) / Thresholds.precision)
    let mayHaveLastedLonger = !hasStarted && to < next
    down.isLowerBound = mayHaveLastedLonger || end.manner == .killed && !isEndKnownClosely
    return [down, rest]
  }

  /// The periods in which the server was unreachable or cut off from a majority, the guesses first.
  private var failedLinks: [Period] {
    let known = ledger.current(.voters).first?.says.subjects.count
    let voters = known ?? max(seen.group.participants.count, Thresholds.usualVoters)
    let cutOff = claims(.cutOff).filter {
      $0.says.count != nil || voters - $0.says.others.count < Quorum.majority(of: voters)
    }
    let unanswered = claims(.suffers).filter {
      $0.says.cause == Cause.partition && ledger.premises(of: $0).first?.kind == .lacksLeader
    }
    let links = (unanswered + cutOff + claims(.unreachable)).map { claim in
      var link = Period(claim.kind == .unreachable ? .unreachable : .cutOff, by: claim)
      link.line = ledger.derivation(of: [claim]).first { $0.kind == .reported }?.lines.first ?? link.line
      if claim.isCurrent { link.during.end = seen.end }
      // The last errors may be about probes that failed before the recovery, so the claim has a shorter, certain length.
      var certain = link.part(to: claim.says.duration.map { link.during.begin + $0 } ?? .distantFuture)
      certain.isLowerBound = certain.during.end < seen.end
      link.isGuess = true
      let assumesVoters = claim.kind == .cutOff && claim.says.count == nil && known == nil
      return claim.isGuess || assumesVoters ? [link] : [certain, link.part(from: certain.during.end)]
    }.joined()
    return links.filter(\.isGuess) + links.filter { !$0.isGuess }
  }
}

extension Claim {
  /// Whether it is the downtime of a series of failed starts.
  fileprivate var isCrashLoop: Bool { ((fact as? ProcessStop)?.failedStarts).isKnownAbove(0) }

  /// Whether the end of a process began this series of failed starts, or is one of them.
  fileprivate func covers(
    _ end: ClusterHistory.ProcessEnd, of process: ClusterHistory.Process, at time: WallTime?
  )
    -> Bool
  {
    if end.moment.lines.contains(where: lines.prefix(2).contains) { return true }
    return process.isFailedStart && time.map { $0 <= during.end } != false
  }

  /// Whether it has ended and has no length, so that it dates no downtime.
  fileprivate var isPastMoment: Bool { extent == .ended && during.length <= .zero }
}
