import LoggedErrors
import TraceDiagnosis
import TraceEvents
import TraceHistory

/// Cuts one lifetime of a cluster into phases, wherever a fault, a leadership or the membership begins or ends.
struct PhaseSweep {
  private typealias Doubt = (server: Party, reason: ServerTimeline.Condition, during: Interval)

  /// How long a server must be in a condition before it may be out.
  private static let shortestDoubts: [ServerTimeline.Condition: Duration] = [
    .possiblyDown: .nanoseconds(1), .paused: Thresholds.stall, .silent: Thresholds.reaction,
    .candidate: Thresholds.settling,
  ]

  private let group: StatisticsReport.Group
  private let blindness: Phase.Blindness?
  /// By their beginnings.
  let faults: [ClusterFault]
  private let doubts: [Doubt]
  /// The periods within which all servers stopped.
  private let commonStops: [Interval]
  private let leaders: [TimelinePeriod<ClusterTimeline.Leader>]
  private let endOfLogs: WallTime?

  /// - Parameters:
  ///   - open: the faults of the last phase, which began earlier.
  ///   - blindness: why no fault would have shown at any time.
  init(_ group: StatisticsReport.Group, _ ledger: Ledger, open: [ClusterFault], blindness: Phase.Blindness?) {
    self.group = group
    self.blindness = blindness
    let ended = Self.endedFaults(in: group, ledger).map { Self.covering($0, ledger) }
    let stated = (ended + open.flatMap { $0.parts(ledger) }).map { Self.backdated($0, ledger) }
    faults = (stated + Self.stalledLeaders(in: group.group, ledger, besides: stated)).sorted(byTime: \.began)
    commonStops = ledger.all(.allStopped).map(\.during)
    doubts = Self.doubts(in: ledger, between: faults)
    // A picture has all leaderships, but the ledger has the faults of only the latest.
    let isCut = group.history.leaderships.count > Thresholds.detail
    let first = isCut ? ledger.all(.elected).first?.during.begin : nil
    leaders = ledger.timelines.cluster.leaders.filter { !first.isAfter($0.during.begin) }
    endOfLogs = ledger.timelines.end
  }

  /// The faults that an incident states and that evidence has ended, and the times without a quorum.
  private static func endedFaults(in group: StatisticsReport.Group, _ ledger: Ledger) -> [ClusterFault] {
    let stated = Set(ledger.derivation(of: group.incidents.flatMap(\.effects)).map(\.id))
    let own =
      ledger.all(.down, .absent, .unreachable, .cutOff, .failing, .cannotJoin, .refusesWrites)
      + ledger.timesAlone
    let shortages = ledger.all(.noQuorum).filter { $0.extent == .ended }
    return (own.filter { stated.contains($0.id) || $0.kind == .down } + shortages).compactMap { claim in
      // The removal of a server ends its faults.
      let removal = claim.subject.flatMap { ledger.current(.removed, about: $0).first }
      var fault = ClusterFault(claim, ledger, in: group.group)
      fault.ended = claim.during.end
      if let removal, claim.kind != .noQuorum { fault.ended = min(claim.during.end, removal.during.begin) }
      guard fault.ended.isAfter(claim.during.begin) else { return nil }
      let isLastAct = claim.kind == .down && group.history.finalState.hasShutDown
      let isOver = !claim.isCurrent || removal != nil || isLastAct
      return isOver ? fault : nil
    }
  }

  /// The standstills in which leaders were replaced, which no peer needs to have complained about.
  private static func stalledLeaders(in group: GroupID, _ ledger: Ledger, besides stated: [ClusterFault])
    -> [ClusterFault]
  {
    ledger.all(.leadershipEnded).compactMap { loss -> ClusterFault? in
      guard (loss.fact as? ClusterHistory.LeadershipEnd)?.reason == .stalled, let server = loss.subject,
        let periods = ledger.timelines[server]?.periods,
        let pause = periods.last(where: { $0.condition == .paused && $0.during.overlaps(loss.during) })
      else { return nil }
      let isStated = stated.contains {
        $0.effect == .takesOut && $0.servers.contains(server) && $0.during.overlaps(pause.during)
      }
      guard !isStated else { return nil }
      var fault = ClusterFault(loss, ledger, in: group)
      fault.began = pause.during.begin
      fault.ended = pause.during.end
      return fault
    }
  }

  /// The periods in which a server's timeline does not show it working, and those between two of its faults.
  private static func doubts(in ledger: Ledger, between faults: [ClusterFault]) -> [Doubt] {
    let elections = ledger.all(.elected).map(\.during.begin)
    var doubts = ledger.timelines.servers.flatMap { Self.doubts(about: $0, elections: elections) }
    var ends: [Party: WallTime] = [:]
    for fault in faults {
      for server in fault.servers {
        if let end = ends[server], let began = fault.began, end < began, began - end < Thresholds.reaction {
          doubts.append((server, .unknown, Interval(end, began)))
        }
        ends[server] = max(ends[server, default: .distantPast], fault.during.end)
      }
    }
    return doubts
  }

  private static func doubts(about timeline: ServerTimeline, elections: [WallTime]) -> [Doubt] {
    let periods = joiningCampaigns(timeline.periods)
    return periods.indices.compactMap { place in
      let condition = periods[place].condition
      var during = periods[place].during
      // A silent leader's successor misses it within seconds, if it is still out.
      if condition == .silent, let next = elections.first(where: { $0 >= during.begin }) {
        during.end = min(during.end, next + Thresholds.staleReport)
      }
      guard during.length >= shortestDoubts[condition, default: .unbounded] else { return nil }
      let showsAfterTimeout = condition == .silent || condition == .candidate
      if showsAfterTimeout { during.begin = earliestBeginning(of: periods[place], after: periods[..<place]) }
      return (timeline.party, condition, during)
    }
  }

  /// When the fault behind a silence or a candidacy may have begun: a timeout before its first sign.
  private static func earliestBeginning(
    of period: ServerTimeline.Period, after earlier: ArraySlice<ServerTimeline.Period>
  ) -> WallTime {
    let complaints = earlier.reversed().prefix { [.unreachable, .cutOff, .silent].contains($0.condition) }
    let firstSign = complaints.last?.during.begin ?? period.during.begin
    let office = period.condition == .silent ? earlier.last { $0.condition == .leader && !$0.isGuess } : nil
    let limit = office?.during.end ?? earlier.first?.during.begin ?? firstSign
    return min(max(firstSign - Thresholds.present, limit), period.during.begin)
  }

  /// Makes one candidacy of the campaigns of successive terms, and of the times without a leader around them.
  private static func joiningCampaigns(_ periods: [ServerTimeline.Period]) -> [ServerTimeline.Period] {
    periods.reduce(into: []) { joined, period in
      let conditions = Set([joined.last?.condition, period.condition])
      let isOneSearch = conditions == [.candidate] || conditions == [.candidate, .leaderless]
      guard isOneSearch else { return joined.append(period) }
      joined[joined.count - 1].condition = .candidate
      joined[joined.count - 1].during.end = period.during.end
    }
  }

  /// A fault that is over lasts as long as a standstill of its server, which peers notice only in part.
  private static func covering(_ fault: ClusterFault, _ ledger: Ledger) -> ClusterFault {
    guard fault.cause == Cause.paused, fault.servers.count == 1, fault.ended != nil else { return fault }
    let periods = ledger.timelines[fault.servers[0]]?.periods.overlapping(fault.during) ?? []
    let whole = periods.filter { $0.condition == .paused }.reduce(fault.during) {
      $0.union($1.during)
    }
    var fault = fault
    fault.began = whole.begin
    fault.ended = whole.end
    return fault
  }

  /// Peers report a failed link late, so it begins no later than the election that it caused.
  private static func backdated(_ fault: ClusterFault, _ ledger: Ledger) -> ClusterFault {
    guard fault.effect == .takesOut, fault.servers.count == 1, let began = fault.began,
      (fault.cause?.effect).mayEqual(.silent)
    else { return fault }
    let before = Interval(began - Thresholds.retry, began)
    let server = fault.servers[0]
    guard let loss = ledger.all(.leadershipEnded, about: server, during: before).last,
      [.silent, .quorumLost].contains((loss.fact as? ClusterHistory.LeadershipEnd)?.reason),
      loss.during.begin < began,
      !ledger.has(
        .elected, .down, .started, about: server, during: Interval(loss.during.begin, began), slack: .zero)
    else { return fault }
    let successor = ledger.all(.elected).last { before.contains($0.during.begin) }
    var earlier = fault
    earlier.began = min(
      loss.during.begin, successor?.subject == server ? began : successor?.during.begin ?? began)
    return earlier
  }

  /// The latest time at which a fault began or ended, a server returned or resumed, or the membership changed.
  var lastChange: WallTime? {
    let absences = doubts.filter { [.possiblyDown, .silent, .candidate].contains($0.reason) }
    let returns = absences.map(\.during.end).filter(endOfLogs.isAfter)
    let resumptions = doubts.filter { $0.reason == .paused }.map(\.during.end)
    let changes = group.history.membershipChanges.compactMap(\.lines.latest)
    return (faults.compactMap { $0.ended ?? $0.began } + returns + resumptions + changes).max()
  }

  /// The phases of a period.
  func phases(from first: WallTime, until end: WallTime) -> [Phase] {
    let changes = group.history.membershipChanges.suffix(Thresholds.detail).compactMap(\.lines.latest)
    let all =
      faults.compactMap(\.began) + faults.compactMap(\.ended) + leaders.map(\.during.begin) + changes
      + (doubts.map(\.during) + commonStops).flatMap { [$0.begin, $0.end] }
    let times = Set(all + [first]).filter { $0 >= first && $0 < end }.sorted()
    var active: [ClusterFault] = []
    var waiting: ArraySlice<ClusterFault> = faults[...]
    var members = group.members(at: first)
    let changeTimes = Set(changes)
    return zip(times, times.dropFirst() + [end]).map { begin, next in
      while let fault = waiting.first, fault.during.begin <= begin { active.append(waiting.removeFirst()) }
      active.removeAll { $0.ended.isAtOrBefore(begin) }
      if changeTimes.contains(begin) { members = group.members(at: begin) }
      var phase = Phase(
        during: Interval(begin, next), voters: members?.voters, learners: members?.learners ?? [])
      phase.leader = leader(during: phase.during)
      phase.faults = active.sorted { $0.effect < $1.effect }
      for doubt in doubts where doubt.during.begin <= begin && begin < doubt.during.end {
        phase.doubts[doubt.server] = doubt.reason
      }
      phase.discountLeader()
      phase.blindness = blindness(under: phase.leader)
      if commonStops.contains(where: { $0.contains(phase.during) }) {
        phase.leader = .unknown
        phase.blindness = .allStopped
      }
      return phase
    }
  }

  private func leader(during time: Interval) -> Phase.Leader {
    let period = leaders.overlapping(time).first
    return switch period?.condition {
    case .server(let leader): .server(leader, period?.term, isGuess: false)
    case .nobody: .nobody
    case .unknown, nil: .unknown
    }
  }

  private func blindness(under leader: Phase.Leader) -> Phase.Blindness? {
    if let blindness { return blindness }
    guard leader == .unknown else { return nil }
    // Logs without an election show their leader only at the end.
    return leaders.isEmpty && group.leader != nil ? nil : .noLeader
  }
}

extension Phase {
  /// A leadership lasts until a line ends it, but it serves nobody once the leader or a majority is out.
  fileprivate mutating func discountLeader() {
    guard let voters, !voters.isEmpty else { return }
    let left = voters.filter { condition(of: $0) != .out }
    if left.count < Quorum.majority(of: voters.count) {
      leader = .nobody
    } else if case .server(let server, _, _) = leader, condition(of: server) == .out {
      leader = .unknown
    }
  }
}
