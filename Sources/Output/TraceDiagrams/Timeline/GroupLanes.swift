package import RaftTraceChecker
package import TraceFormat

/// The lanes of one group, with every condition of its servers; `PhaseLanes` has those of its faults.
package struct GroupLanes {
  static let clusterName = "cluster"

  package let clock: TimelineClock
  /// The part of the axis that is shown.
  package private(set) var range: ClosedRange<Int64>
  /// The periods without a leader, and the incidents of no particular server.
  package private(set) var outages: Lane
  /// In natural order.
  private(set) var servers: [Lane]

  package var scale: TimelineClock.Scale { clock.scale }
  package var all: [Lane] { (outages.bars.isEmpty && outages.incidents.isEmpty ? [] : [outages]) + servers }

  /// - Parameters:
  ///   - marked: further lines that the axis must cover.
  ///   - userMarks: the axis also covers their times.
  ///   - period: the time to show; all of it if nil.
  package init(
    _ group: StatisticsReport.Group, words: StatisticsSentences, marked: [SourcePosition] = [],
    userMarks: [UserMark] = [], period: Period? = nil
  ) {
    let clock = TimelineClock(group, marked: marked)
    self.clock = clock
    range = clock.range
    outages = Lane(name: Self.clusterName, bars: OutageBars(group, clock, words).bars)
    servers = ServerPeriods.all(in: group, clock, words: words).map {
      ServerLane($0, group.history, clock, words).lane
    }
    .sorted { NaturalOrder.isBefore($0.name, $1.name) }
    guard clock.scale == .time else { return }
    let starts = group.datedLogs.map(\.during.begin.nanoseconds)
    let earliest = userMarks.map(\.time.nanoseconds).filter { time in starts.contains { $0 <= time } }
    range = earliest.reduce(range.lowerBound, min)...range.upperBound
    let incidents = IncidentBars(group: group, clock: clock, words: words)
    incidents.add(to: &servers, cluster: &outages)
    for i in servers.indices { servers[i].rates = servers[i].server.map(incidents.rates) ?? [] }
    if let period, !period.isUnbounded { clip(to: period) }
  }

  init(_ behavior: DrawnBehavior, words: StatisticsSentences) {
    clock = TimelineClock(behavior)
    range = clock.range
    outages = Lane(name: Self.clusterName)
    servers = behavior.servers.map { behavior.lane(of: $0, name: words.name($0)) }
  }

  /// Leaves no lanes if the period lies outside of the logs.
  private mutating func clip(to period: Period) {
    let first = max(period.since?.nanoseconds ?? .min, range.lowerBound)
    let last = min(period.until?.nanoseconds ?? .max, range.upperBound)
    guard first <= last else {
      outages = Lane(name: Self.clusterName)
      servers = []
      return
    }
    range = first...last
    outages = outages.clipped(to: range)
    servers = servers.map { $0.clipped(to: range) }
  }
}
