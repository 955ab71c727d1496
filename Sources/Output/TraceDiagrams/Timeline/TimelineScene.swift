package import RaftTraceChecker
package import TraceFormat

/// The history of one group as rows of bars, without coordinates or the syntax of any format.
///
/// The SVG timeline and the viewer both draw it. A position on its axis is a number whose unit depends on the scale.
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

    /// A strip is full at this many lines per period or more, so that a few lines do not look like a storm.
    static let fullMinimum = 50

    var count: Int { errors + slowOperations }
  }

  package struct Row {
    package var name: String
    /// The server whose lane this is; nil for the cluster's row.
    var server: ServerID?
    package var bars: [Bar] = []
    package var pins: [Pin] = []
    package var rates: [Rate] = []
  }

  /// The width of a term on the axis, which is large so that integer positions can subdivide it.
  static let termWidth: Int64 = 1 << 20

  package let clock: TimelineClock
  /// The part of the axis that is shown.
  package private(set) var range: ClosedRange<Int64>
  /// The periods without a leader, and the incidents of no particular server.
  package private(set) var outages: Row
  /// In natural order.
  private(set) var servers: [Row]
  /// The time before which `range` holds only a lead-in; nil if the earlier logs were not left out.
  private(set) var focus: Int64?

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
    outages = Row(name: "cluster", bars: OutageBars(group, clock, words).bars)
    servers = ServerPeriods.all(in: group, clock, words: words).map {
      ServerRow($0, group.history, clock, words).row
    }
    .sorted { NaturalOrder.isBefore($0.name, $1.name) }
    guard clock.scale == .time else { return }
    let starts = group.ledger?.all(.logShows).map(\.during.begin).filter { $0 > 0 } ?? []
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
    outages = Row(name: "cluster")
    servers = behavior.servers.map { behavior.lane(of: $0, name: words.name($0)) }
  }

  /// Keeps only the lanes of some servers.
  mutating func keep(_ wanted: (ServerID) -> Bool) { servers.removeAll { $0.server.map(wanted) == false } }

  /// Leaves out the time well before a moment, and the servers that were no longer members then.
  mutating func focus(on begin: Int64) {
    guard scale == .time, begin > range.lowerBound else { return }
    clip(to: Period(since: WallTime(nanoseconds: begin &- max(range.upperBound &- begin, 0) / 8)))
    servers.removeAll { $0.pins.isEmpty && $0.bars.allSatisfy { $0.style.state == .removed } }
    focus = begin
  }

  mutating func omitUncertainOutages() {
    outages.bars.removeAll { $0.style == .possibleOutage || $0.style == .outage(isGuess: true) }
  }

  /// Leaves the role unknown where only a lack of lines suggests a fault.
  mutating func omitSilences() {
    for i in servers.indices {
      servers[i].bars = servers[i].bars.map { bar in
        guard bar.style.state == .silent || bar.style.state == .possiblyDown else { return bar }
        let unknown = ServerCondition(.unknown)
        return Bar(
          style: .server(unknown), from: bar.from, to: bar.to, title: "\(servers[i].name): \(unknown.word)")
      }
    }
  }

  /// A process is down in all of its groups, so a downtime that another group shows is no guess in this one.
  mutating func confirmDowntimes(by other: TimelineScene) {
    guard scale == .time, other.scale == .time else { return }
    for i in servers.indices {
      let facts = other.servers.filter { $0.server == servers[i].server }.flatMap(\.bars)
        .filter { $0.style == .server(ServerCondition(.down)) }
      servers[i].bars = servers[i].bars.map { bar in
        guard bar.style == .server(ServerCondition(.down, isGuess: true)) else { return bar }
        return facts.first {
          max(($0.from &- bar.from).magnitude, ($0.to &- bar.to).magnitude) < Interval.second
        }
        .map { fact in
          var confirmed = fact
          (confirmed.from, confirmed.to) = (bar.from, bar.to)
          return confirmed
        } ?? bar
      }
    }
  }

  mutating func omitRates() {
    for i in servers.indices { servers[i].rates = [] }
  }

  /// Shows only the surroundings of some positions if they are crowded in a small part of the axis; returns whether it did.
  mutating func zoom(to positions: [Int64]) -> Bool {
    guard scale == .time || scale == .lines, let first = positions.min(), let last = positions.max() else {
      return false
    }
    let whole = range.upperBound &- range.lowerBound
    let span = max(last &- first, scale == .lines ? 4 : max(whole / 200, 2_000_000))
    guard span < whole / 10 else { return false }
    clip(
      to: Period(since: WallTime(nanoseconds: first &- 3 * span), until: WallTime(nanoseconds: last &+ span)))
    return true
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
