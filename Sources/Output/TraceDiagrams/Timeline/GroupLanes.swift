package import RaftTraceChecker
import TraceFormat
package import TraceScenes
package import TraceWording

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
  ///   - course: the phases whose faults the lanes name.
  package init(
    _ group: StatisticsReport.Group, words: StatisticsSentences, marked: [SourcePosition] = [],
    userMarks: [UserMark] = [], period: Period? = nil, course: ClusterCourse? = nil
  ) {
    let clock = TimelineClock(group, marked: marked)
    self.clock = clock
    range = clock.range
    outages = Lane(outagesOf: group, clock, words)
    servers = ServerPeriods.all(in: group, clock, words: words).map {
      ServerLane($0, group.history, clock, words).lane
    }
    .sorted { NaturalOrder.isBefore($0.name, $1.name) }
    guard clock.scale == .time else { return }
    let starts = group.datedLogs.map(\.during.begin.nanoseconds)
    let earliest = userMarks.map(\.time.nanoseconds).filter { time in starts.contains { $0 <= time } }
    range = earliest.reduce(range.lowerBound, min)...range.upperBound
    if let course, course.isDrawn(group, words.sentences.symbols) {
      for fault in DrawnFaults(course, words).all where fault.incident.map(group.incidents.contains) == true {
        add(fault, words)
      }
    }
    for i in servers.indices { servers[i].rates = servers[i].server.map { rates(of: $0, in: group) } ?? [] }
    if let period, !period.isUnbounded { clip(to: period) }
  }

  init(_ behavior: DrawnBehavior, words: StatisticsSentences) {
    clock = TimelineClock(behavior)
    range = clock.range
    outages = Lane(name: Self.clusterName)
    servers = behavior.servers.map { behavior.lane(of: $0, name: words.name($0)) }
  }

  /// Shows a fault as the reason of a condition that its lane already has, or else as a bar of its own.
  private mutating func add(_ fault: DrawnFault, _ words: StatisticsSentences) {
    // The lanes already show shutdowns, removals and kills.
    guard let cause = fault.cause, cause != Cause.killed, !fault.isPlanned,
      let title = fault.incident?.headline(words)
    else { return }
    let reason = IncidentSentences.reason(cause, isGuess: fault.isCauseGuess, words)
    let period = clock.range(of: fault.during)
    let bar = Lane.Bar(
      style: .problem(isGuess: fault.isGuess || fault.isCauseGuess), from: period.lowerBound,
      to: period.upperBound,
      labels: [title, reason], title: title, line: fault.line)
    guard let lane = servers.firstIndex(where: { $0.name == fault.server }) else {
      return outages.incidents.append(bar)
    }
    guard
      let i = servers[lane].bars.lastIndex(where: {
        $0.style?.isTrouble == true && $0.during.overlaps(bar.during)
      })
    else {
      return servers[lane].incidents.append(bar)
    }
    let own = servers[lane].bars[i]
    servers[lane].bars[i].labels =
      own.labels.filter { !$0.contains(",") && !$0.contains(reason) }.map { "\($0): \(reason)" } + own.labels
    servers[lane].bars[i].title = (own.title.asList + [title]).joined(separator: "; ")
  }

  /// All servers get periods of the same length, so that their strips can be compared.
  private func rates(of server: ServerID, in group: StatisticsReport.Group) -> [Lane.Rate] {
    let all = group.situation?.rates ?? []
    let names = [Party.server(server)] + (group.history.server(server)?.files ?? []).map(Party.file)
    var sum = ErrorRates().widened(to: all.map(\.rates.width).max() ?? 0)
    for (party, rates) in all where names.contains(party) { sum.add(rates) }
    return sum.periods.compactMap { start, counts in
      let begin = start &+ clock.shift(of: server)
      let from = max(begin, clock.range.lowerBound)
      let to = min(begin &+ sum.width, clock.range.upperBound)
      let slow = counts.slowDisk.count + counts.slowRequests.count
      let errors = max(counts.errors + counts.warnings - slow, 0)
      guard from < to, errors + slow > 0 else { return nil }
      return Lane.Rate(from: from, to: to, errors: errors, slowOperations: slow)
    }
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
