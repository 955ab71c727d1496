import RaftTraceChecker
import TraceFormat

/// A server's conditions from its first line to the end of the logs: its roles, and over them the faults that the
/// ledger and the history state.
struct ServerPeriods {
  typealias Period = ServerCondition.Period

  /// A follower without a leader becomes a candidate within about this time, in nanoseconds.
  private static let electionTimeoutMaximum: Int64 = 3_000_000_000

  let id: ServerID
  /// In order, without overlaps.
  private(set) var all: [Period] = []
  /// The certain or possible downtime after each process, by its index, before other conditions cover parts of it.
  private(set) var downtimes: [Int: Period] = [:]

  private let history: ClusterHistory
  private let ledger: Ledger?
  private let clock: TimelineClock
  private let leaderships: [ClusterHistory.Leadership]

  private var end: Int64 { clock.range.upperBound }

  /// The servers that have lines, or of which the history knows a process or a change of membership.
  static func all(in group: StatisticsReport.Group, _ clock: TimelineClock) -> [ServerPeriods] {
    let others = group.history.servers.filter { server in
      !server.processes.isEmpty || group.history.membershipChanges.contains { $0.server == server.id }
    }
    return (group.timeline.lanes.map(\.server) + (clock.scale == .time ? others.map(\.id) : [])).uniqued
      .map { ServerPeriods($0, group, clock) }
  }

  private init(_ id: ServerID, _ group: StatisticsReport.Group, _ clock: TimelineClock) {
    (self.id, self.clock, history, ledger) = (id, clock, group.history, group.ledger)
    leaderships = history.leaderships.filter { $0.leader == id }
    let lane = group.timeline.lanes.first { $0.server == id }
    all = zip(lane?.spans ?? [], clock.stretches(of: id)).map { span, stretch in
      Period(
        condition: condition(of: span), from: stretch.from, to: stretch.to, term: span.term,
        line: span.begin.position)
    }
    if clock.scale == .time {
      continueLastRole()
      confirmLeaderships()
      limitLeaderlessPeriods()
      let faults = silences + pauses(lane?.pauses ?? []) + endsOfProcesses() + removals
      all.sort { $0.from < $1.from }
      for fault in faults { cover(with: fault) }
      addFailedLinks()
    }
    joinNeighbors()
  }

  private func condition(of span: StatisticsTimeline.Span) -> ServerCondition {
    switch span.state {
    case .followed: ServerCondition(.leader, isGuess: true)
    // Only the ledger decides what a peer's line shows.
    case .down
    where clock.scale == .time && history.server(id)?.files.contains(span.begin.position.file) == false:
      ServerCondition(.unknown)
    default: ServerCondition(ServerCondition.State(rawValue: span.state.rawValue) ?? .unknown)
    }
  }

  private func period(
    _ state: ServerCondition.State, _ from: Int64, _ to: Int64, isGuess: Bool = false, term: Term? = nil,
    line: SourcePosition?
  ) -> Period {
    Period(
      condition: ServerCondition(state, isGuess: isGuess), from: max(from, clock.range.lowerBound),
      to: min(to, end), term: term, line: line)
  }

  private func claims(_ kind: Proposition.Kind) -> [Claim] {
    ledger?.all(kind).filter { $0.says.subjects == [.server(id)] } ?? []
  }

  // MARK: - Roles

  /// A server that is up keeps its role until the logs end, although it logs nothing more.
  private mutating func continueLastRole() {
    guard let last = all.last, last.to < end, last.state != .down else { return }
    let (server, leads) = (history.server(id), last.state == .leader)
    let keepsRole = leads ? history.finalState.leader?.leader == id : server?.state == .up
    guard keepsRole, last.state != .unknown else {
      return all.append(period(.unknown, last.to, end, line: last.line))
    }
    let isGuess = leads || server?.isStateGuess == true
    all.append(period(last.state, last.to, end, isGuess: isGuess, term: last.term, line: last.line))
  }

  /// A leadership is a fact up to its earliest possible end, or to the end of the logs if the ledger infers that.
  ///
  /// Followers notice the loss of a leader only after a timeout, so the last part of the rest is not even a guess.
  private mutating func confirmLeaderships() {
    guard history.server(id)?.files.isEmpty == false else { return }
    let terms = Dictionary(grouping: leaderships, by: \.term)
    let final = history.finalState.guesses.contains(.leader) ? nil : history.finalState.leader
    all = all.flatMap { old -> [Period] in
      guard old.state == .leader, old.condition.isGuess,
        let leadership = terms[old.term]?.last(where: { clock.at($0.start, of: id) ?? .max <= old.from })
      else { return [old] }
      let earliest = leadership.end.flatMap { clock.bounds(of: $0.moment, of: id).earliest }
      let served = final == leadership.reference ? old.to : min(max(earliest ?? .min, old.from), old.to)
      let probable = leadership.end == nil ? old.to : max(served, old.to &- Self.electionTimeoutMaximum)
      return [
        period(.leader, old.from, served, term: old.term, line: old.line),
        period(.leader, served, probable, isGuess: true, term: old.term, line: old.line),
        period(.unknown, probable, old.to, term: old.term, line: old.line),
      ].filter { $0.from < $0.to }
    }
  }

  /// Turns "no known leader" into "follower" if it outlasts an election timeout beside another leader.
  ///
  /// Some systems never log that a follower has found its leader.
  private mutating func limitLeaderlessPeriods() {
    let offices = history.leaderships.filter { $0.leader != id }.compactMap { leadership in
      let last = leadership.end.flatMap { clock.bounds(of: $0.moment, of: leadership.leader).latest } ?? end
      return clock.at(leadership.start, of: leadership.leader).map { (from: $0, to: last) }
    }.sorted { $0.to < $1.to }
    joinNeighbors()
    all = all.flatMap { old -> [Period] in
      guard old.state == .leaderless,
        let office = offices[offices.partitioningIndex { $0.to > old.from }...].first,
        case let from = max(office.from, old.from), old.to &- from > Self.electionTimeoutMaximum
      else { return [old] }
      var head = old
      head.to = from
      return (old.from < from ? [head] : [])
        + [period(.follower, from, old.to, isGuess: old.condition.isGuess, term: old.term, line: old.line)]
    }
  }

  /// A follower keeps its role after its last line, as long as its peers show that it ran.
  private mutating func continueRole(until time: Int64) {
    let i = all.partitioningIndex { $0.from >= time } - 1
    guard i > 0, all[i].state == .unknown, [.follower, .learner].contains(all[i - 1].state),
      all[i - 1].to == all[i].from
    else { return }
    let until = min(time, all[i].to)
    (all[i - 1].to, all[i].from) = (until, until)
  }

  // MARK: - Faults

  /// A leader that its followers stopped hearing is silent until it logs another role, which is always a guess.
  private var silences: [Period] {
    leaderships.compactMap(\.end).filter { $0.reason == .silent }.compactMap { ending in
      guard let from = clock.bounds(of: ending.moment, of: id).latest else { return nil }
      let next = all[all.partitioningIndex { $0.to > from }...].first {
        $0.state != .unknown && ($0.state != .leader || $0.term != ending.leadership.term)
      }
      return period(.silent, from, next?.from ?? end, isGuess: true, line: ending.lines.first)
    }
  }

  private func pauses(_ pauses: [StatisticsTimeline.Pause]) -> [Period] {
    pauses.compactMap { pause in
      clock.at(pause.report, of: id).map { period(.paused, $0 &- pause.length, $0, line: pause.report) }
    }
  }

  private var removals: [Period] {
    let changes = history.membershipChanges.filter { $0.server == id }.compactMap { change in
      change.lines.first.flatMap { clock.at($0, of: nil) }.map { (change: change, at: $0) }
    }
    return changes.indices.filter { changes[$0].change.kind == .removed }.map { i in
      period(
        .removed, changes[i].at, changes.dropFirst(i + 1).first?.at ?? end,
        line: changes[i].change.lines.first)
    }
  }

  /// The periods from the end of each process to the next one, and the downtimes that only a fatal error shows.
  private mutating func endsOfProcesses() -> [Period] {
    let processes = history.server(id)?.processes ?? []
    var downs = Dictionary(claims(.down).map { ($0.lines.first, $0) }) { first, _ in first }
    var periods: [Period] = []
    for (i, process) in processes.enumerated() {
      let next = processes.dropFirst(i + 1).first.map { next in
        next.start.flatMap { clock.at($0, of: id) }
          ?? next.end.flatMap { clock.bounds(of: $0.moment, of: id).earliest }
      }
      guard let ending = process.end, let until = next ?? end else { continue }
      let claim = ending.moment.lines.first { downs[$0] != nil }.flatMap { downs.removeValue(forKey: $0) }
      if let earliest = clock.bounds(of: ending.moment, of: id).earliest { continueRole(until: earliest) }
      let gap = self.periods(after: ending, claim, until: until)
      downtimes[i] = gap.first { $0.from < $0.to }
      periods += gap
    }
    return downs.values.sorted { $0.id < $1.id }.map {
      period(
        .down, $0.during.begin, $0.extent == .ended ? $0.during.end : end, isGuess: $0.isGuess,
        line: $0.lines.first)
    } + periods
  }

  /// The downtime after a process as far as its claim covers it, and the unknown rest until the next process.
  private func periods(after ending: ClusterHistory.ProcessEnd, _ claim: Claim?, until next: Int64)
    -> [Period]
  {
    let (earliest, latest) = clock.bounds(of: ending.moment, of: id)
    guard let shown = latest ?? earliest else { return [] }
    let line = ending.moment.lines.last
    let dated = claim.flatMap { $0.during.length > 0 || $0.extent != .ended ? $0 : nil }
    let from = dated?.during.begin ?? shown
    let to = claim.flatMap { $0.extent == .ended ? min($0.during.end, next) : nil } ?? next
    // A process that has started runs, although Raft may start much later.
    let hasStarted = claim.flatMap { ledger?.premises(of: $0) }?.contains { $0.kind == .started } == true
    let rest = period(hasStarted ? .unknown : .possiblyDown, to, next, line: line)
    guard from < to else {
      // Only the next start shows the end, so the server may have been down since its last sign of life.
      let sign = all[..<all.partitioningIndex { $0.from >= to }].last {
        $0.state != .unknown && $0.state != .down
      }
      return [period(.possiblyDown, max(earliest ?? to, sign?.to ?? .min), to, line: line), rest]
    }
    // Without a claim that dates the end, a peer's line shows it only if the two clocks agree.
    let isOwnLine = [.shutdown, .fatalError].contains(ending.manner) || earliest == latest
    var down = period(.down, from, to, isGuess: dated?.isGuess ?? !isOwnLine, line: line)
    // The downtime of a killed process is only a lower bound, unless its end is known to within 5% of it.
    down.isLowerBound =
      !hasStarted && to < next
      || ending.manner == .killed && earliest.map { from &- $0 > (to &- from) / 20 } != false
    return [down, rest]
  }

  /// Adds the periods in which the server was unreachable or cut off, except while it led or had a worse fault.
  private mutating func addFailedLinks() {
    let voters = history.finalState.voters?.count ?? max(history.servers.count, 3)
    let cutOff = claims(.cutOff).filter {
      $0.says.count != nil || voters - $0.says.others.count < Quorum.majority(of: voters)
    }
    let unanswered = claims(.suffers).filter {
      $0.says.cause?.name == "NetworkPartition" && ledger?.premises(of: $0).first?.kind == .lacksLeader
    }
    let links = (unanswered + cutOff + claims(.unreachable)).flatMap { claim in
      let state: ServerCondition.State = claim.kind == .unreachable ? .unreachable : .cutOff
      let reports = ledger?.derivation(of: [claim]).filter { $0.kind == .reported } ?? []
      let line = reports.first?.lines.first ?? claim.lines.first
      let (from, to) = (claim.during.begin, claim.isCurrent ? end : claim.during.end)
      // The last errors may be about probes that failed before the recovery, so the claim has a shorter, certain length.
      let certain = claim.isGuess ? from : claim.says.nanoseconds.map { from &+ $0 } ?? to
      return [
        period(state, from, certain, line: line), period(state, certain, to, isGuess: true, line: line),
      ]
    }
    for var link in links.filter(\.condition.isGuess) + links.filter({ !$0.condition.isGuess }) {
      link.isLowerBound = link.to < end && !link.condition.isGuess
      let (to, spared) = (
        link.to, all[overlap(of: link)].filter { [.leader, .down, .paused, .removed].contains($0.state) }
      )
      for other in spared {
        link.to = other.from
        cover(with: link)
        link.from = other.to
      }
      link.to = to
      cover(with: link)
    }
  }

  private func overlap(of period: Period) -> Range<Int> {
    let first = all.partitioningIndex { $0.to > period.from }
    return first..<max(first, all.partitioningIndex { $0.from >= period.to })
  }

  /// Cuts a period out of those that it overlaps.
  private mutating func cover(with period: Period) {
    guard period.from < period.to else { return }
    let covered = overlap(of: period)
    var replacement = [period]
    if var head = all[covered].first, head.from < period.from {
      (head.to, head.isLowerBound) = (period.from, true)
      replacement.insert(head, at: 0)
    }
    if var tail = all[covered].last, tail.to > period.to {
      (tail.from, tail.isLowerBound) = (period.to, true)
      replacement.append(tail)
    }
    all.replaceSubrange(covered, with: replacement)
  }

  /// Joins equal neighbors, except the downtimes of two processes.
  private mutating func joinNeighbors() {
    all = all.reduce(into: []) { joined, period in
      var period = period
      // The line of a stop only begins the period that follows it.
      if let last = joined.last, last.state == .down, last.from == last.to, clock.scale == .time,
        period.state.isFault || period.state.isUnknown
      {
        joined.removeLast()
      }
      if let last = joined.last, last.condition == period.condition, last.term == period.term,
        last.to >= period.from, last.state != .down || last.line == period.line
      {
        (period.from, period.to, period.line) = (last.from, max(last.to, period.to), last.line)
        joined.removeLast()
      }
      period.lastsUntilLogsEnd = period.to == end && !history.isReplaced
      joined.append(period)
    }
  }
}
