package import RaftTraceChecker
package import TraceFormat

/// The history of one group as rows of bars, without coordinates or the syntax of any format.
///
/// The viewer draws all of it, and a `Lane` its roles. A position on its axis is a number whose unit depends on the scale.
package struct TimelineScene {
  package enum Scale: Equatable {
    /// Nanoseconds on the group's common clock.
    case time
    /// The line numbers of a single file.
    case lines
    /// The numbers of a model checker's states.
    case states
    /// Each of these terms is `termWidth` wide.
    case terms([Term])
  }

  package struct Bar {
    package var style: TimelineStyle
    package var from: Int64
    package var to: Int64
    /// The words on the bar, the longest first.
    package var labels: [String] = []
    /// What the bar means, for a tooltip.
    package var title: String
    /// The line that shows its beginning.
    package var line: SourcePosition?
    var term: Term?
    /// The cause of a fault or an incident, in a few words.
    var reason: String?
  }

  /// Something that happened at one moment.
  package struct Pin {
    package var symbol: DiagramSymbol
    package var at: Int64
    /// The words beside the pin, the longest first.
    package var labels: [String]
    package var title: String
    package var line: SourcePosition?
  }

  /// How many errors and slow operations a server logged in a period; all periods of a scene are equally long, unless clipped.
  package struct Rate {
    package var from: Int64
    package var to: Int64
    /// Lines at level warning or above, without the slow operations.
    package var errors: Int
    package var slowOperations: Int
  }

  package struct Row {
    package var name: String
    /// The server whose lane this is; nil for the cluster's row.
    var server: ServerID?
    package var bars: [Bar] = []
    package var pins: [Pin] = []
    package var rates: [Rate] = []
  }

  static let clusterName = "cluster"
  /// The width of a term on the axis, which is large so that integer positions can subdivide it.
  static let termWidth: Int64 = 1 << 20

  package let clock: TimelineClock
  /// The part of the axis that is shown.
  package private(set) var range: ClosedRange<Int64>
  /// The periods without a leader, and the incidents of no particular server.
  package private(set) var outages: Row
  /// In natural order.
  private(set) var servers: [Row]

  package var scale: Scale { clock.scale }
  package var rows: [Row] { (outages.bars.isEmpty ? [] : [outages]) + servers }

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
    outages = Row(name: Self.clusterName, bars: OutageBars(group, clock, words).bars)
    servers = ServerPeriods.all(in: group, clock, words: words).map {
      ServerRow($0, group.history, clock, words).row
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
    outages = Row(name: Self.clusterName)
    servers = behavior.servers.map { behavior.lane(of: $0, name: words.name($0)) }
  }

  /// Leaves no lanes if the period lies outside of the logs.
  private mutating func clip(to period: Period) {
    let first = max(period.since?.nanoseconds ?? .min, range.lowerBound)
    let last = min(period.until?.nanoseconds ?? .max, range.upperBound)
    guard first <= last else { return (outages.bars, servers) = ([], []) }
    range = first...last
    outages = outages.clipped(to: range)
    servers = servers.map { $0.clipped(to: range) }
  }
}

extension TimelineScene.Row {
  /// The labels still state whole durations.
  fileprivate func clipped(to range: ClosedRange<Int64>) -> Self {
    var row = self
    row.bars = bars.filter { $0.to >= range.lowerBound && $0.from <= range.upperBound }.map { bar in
      var bar = bar
      (bar.from, bar.to) = (max(bar.from, range.lowerBound), min(bar.to, range.upperBound))
      return bar
    }
    row.pins = pins.filter { range.contains($0.at) }
    row.rates = rates.filter { $0.to > range.lowerBound && $0.from <= range.upperBound }
    return row
  }
}
