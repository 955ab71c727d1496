package import RaftTraceChecker
import TraceFormat

/// Positions the lines of a group on a timeline: by time, or without timestamps by line number or term.
///
/// Without timestamps, the lines of different files are ordered only by their terms (Raft §5.1). All terms
/// then have the same width, and each server's lines are spread evenly within a term.
package struct TimelineClock {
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

  /// The width of a term on the axis, which is large so that integer positions can subdivide it.
  package static let termWidth: Int64 = 1 << 20

  typealias Stretch = (from: Int64, to: Int64)

  package let scale: TimelineClock.Scale
  package private(set) var range: ClosedRange<Int64> = 0...0
  /// The lines whose timestamps contradict their neighbours, and are not used.
  package private(set) var strays: [SourcePosition] = []
  private let lanes: [ServerID: StatisticsTimeline.Lane]
  private let shifts: [ServerID: Int64]
  /// The server of each file that holds the lines of only one server.
  private var owners: [FileID: ServerID] = [:]
  private var stretches: [ServerID: [Stretch]] = [:]
  /// The axis position that replaces the timestamp of each line in `strays`.
  private var replacements: [SourcePosition: Int64] = [:]

  /// The number of the state at each position, if the scale is states.
  private var states: [SourcePosition: Int64] = [:]

  package init(_ behavior: DrawnBehavior) {
    scale = .states
    lanes = [:]
    shifts = [:]
    for step in behavior.steps { states[step.state.position] = Int64(step.state.number) }
    range = (states.values.min() ?? 0)...(states.values.max() ?? 0) + 1
  }

  /// - Parameter marked: further lines that the axis must cover.
  package init(_ group: StatisticsReport.Group, marked: [SourcePosition]) {
    let timeline = group.timeline
    let servers = timeline.lanes.map(\.server)
    lanes = Dictionary(zip(servers, timeline.lanes)) { first, _ in first }
    shifts = Dictionary(zip(servers, timeline.shifts)) { first, _ in first }
    let stamps = timeline.lanes.flatMap(\.stamps)
    let lines = stamps.map(\.position) + marked
    if !stamps.isEmpty, timeline.lanes.allSatisfy(\.isMostlyTimed) {
      scale = .time
    } else if let first = lines.min(), let last = lines.max(), first.file == last.file, first.line < last.line
    {
      scale = .lines
      // The last line is as wide as every other.
      range = Int64(first.line)...Int64(last.line) + 1
    } else {
      scale = .terms(Set(timeline.lanes.flatMap(\.spans).map { $0.term ?? .zero }).sorted())
    }
    let claims = group.history.servers.flatMap { server in server.files.uniqued.map { ($0, server.id) } }
    for (file, claims) in Dictionary(grouping: claims, by: \.0) where claims.count == 1 {
      owners[file] = claims[0].1
    }
    for lane in timeline.lanes { stretches[lane.server] = place(lane) }
    switch scale {
    case .time:
      // The error lines of an incident need not be events, so they may lie outside all lanes.
      let errors = group.incidents.flatMap(\.evidence).flatMap { $0.lines }
      cover(marked + errors, until: group.timelines.end)
    case .terms(let terms): range = 0...Int64(terms.count) * TimelineClock.termWidth
    case .lines, .states: break
    }
  }

  /// Whether a server's times were shifted, because messages show that its clock differs.
  package var isShifted: Bool { shifts.values.contains { $0 != 0 } }

  /// What is added to a server's timestamps, in nanoseconds.
  package func shift(of server: ServerID) -> Int64 { shifts[server] ?? 0 }

  /// The axis positions of the spans of a server's lane.
  func stretches(of server: ServerID) -> [Stretch] { stretches[server] ?? [] }

  /// The axis position of a line.
  ///
  /// - Parameter server: the server that probably wrote it, which matters if its file has several.
  package func at(_ line: SourcePosition, of server: ServerID?) -> Int64? {
    switch scale {
    case .time: return at(line.time, shownBy: line, of: server)
    case .states: return states[line]
    case .lines: return Int64(line.line)
    case .terms:
      guard let server = server ?? owners[line.file], let spans = lanes[server]?.spans,
        let i = spans.lastIndex(where: { $0.begin.position.file == line.file && $0.begin.position <= line })
      else { return nil }
      let stretch = stretches(of: server)[i]
      return spans[i].begin.position == line ? stretch.from : (stretch.from + stretch.to) / 2
    }
  }

  /// The axis position of a time on the clock of the server that wrote a line; nil unless the scale is time.
  package func at(_ time: WallTime?, shownBy line: SourcePosition?, of server: ServerID?) -> Int64? {
    guard scale == .time, let time else { return nil }
    if let replacement = line.flatMap({ replacements[$0] }) { return replacement }
    let writer = line.flatMap { owners[$0.file] } ?? server
    return min(max(time.nanoseconds &+ (writer.map(shift) ?? 0), range.lowerBound), range.upperBound)
  }

  /// The part of the axis that a period of the common clock covers.
  package func range(of period: Interval) -> ClosedRange<Int64> {
    (period.begin.nanoseconds...max(period.begin, period.end).nanoseconds).clamped(to: range)
  }

  package func bounds(of moment: ClusterHistory.Moment, of server: ServerID?) -> (
    earliest: Int64?, latest: Int64?
  ) {
    (
      at(moment.earliest, shownBy: moment.lines.first, of: server),
      at(moment.latest, shownBy: moment.lines.last, of: server)
    )
  }

  /// Sets the range of times; a further line widens it unless its timestamp is a stray one.
  private mutating func cover(_ lines: [SourcePosition], until end: WallTime?) {
    let all = stretches.values.joined().flatMap { [$0.from, $0.to] }
    var first = all.min() ?? 0
    var last = all.max() ?? 0
    let further = lines.filter { replacements[$0] == nil }.compactMap { line in
      line.time.map { $0.nanoseconds &+ (owners[line.file].map(shift) ?? 0) }
    }
    for time in further + [max(end?.nanoseconds ?? last, last)] {
      // `StrayTimes` needs three distinct times, so the nearer end of the range is given a neighbour.
      let times = time < first ? [time, first, first &+ 1] : [last &- 1, last, time]
      if StrayTimes.places(in: times.map(WallTime.init(position:))).isEmpty {
        first = min(first, time)
        last = max(last, time)
      }
    }
    range = first...last
  }

  private mutating func place(_ lane: StatisticsTimeline.Lane) -> [Stretch] {
    let stamps = lane.stamps
    var places: [Int64]
    switch scale {
    case .time:
      let times = stamps.map(\.time.value)
      places = StrayTimes.repaired(times).compactMap { $0.map { $0.nanoseconds &+ shift(of: lane.server) } }
      for i in StrayTimes.places(in: times).sorted()
      where replacements.updateValue(places[i], forKey: stamps[i].position) == nil {
        strays.append(stamps[i].position)
      }
    case .lines:
      places = stamps.map { Int64($0.position.line) }
      // Without timestamps, a server keeps its last state to the end of the trace.
      if !places.isEmpty { places[places.count - 1] = range.upperBound }
    case .states: return []
    case .terms(let terms): return Self.spread(lane.spans, over: terms)
    }
    return lane.spans.indices.map { (places[2 * $0], max(places[2 * $0], places[2 * $0 + 1])) }
  }

  private static func spread(_ spans: [StatisticsTimeline.Span], over terms: [Term]) -> [Stretch] {
    let columns = Dictionary(uniqueKeysWithValues: zip(terms, Int64(0)...))
    var result: [Stretch] = []
    var rest = spans[...]
    while let term = rest.first.map({ $0.term ?? .zero }) {
      let count = rest.prefix { $0.term ?? .zero == term }.count
      let width = TimelineClock.termWidth / Int64(count)
      for i in 0..<Int64(count) {
        let from = (columns[term] ?? 0) * TimelineClock.termWidth + i * width
        result.append((from, from + width))
      }
      rest = rest.dropFirst(count)
    }
    return result
  }
}

extension StatisticsTimeline.Lane {
  package var stamps: [Stamp] { spans.flatMap { [$0.begin, $0.end] } }

  /// Tolerates a few lines without timestamps, such as a runtime's crash output.
  fileprivate var isMostlyTimed: Bool { 3 * stamps.count(where: \.time.isKnown) >= 2 * stamps.count }
}

extension TimelineClock {
  /// The axis positions of an incident's first and last sign; an ongoing one reaches the end of the axis.
  package func period(of incident: Incident, in history: ClusterHistory) -> ClosedRange<Int64> {
    let period = range(of: incident.interval)
    if incident.isOngoing { return period.lowerBound...range.upperBound }
    guard incident.impact == .down else { return period }
    // The errors that explain a downtime may begin before it and end after it.
    let moments = incident.victims.compactMap { $0.server.flatMap(history.server) }.flatMap { server in
      zip(server.processes, server.processes.dropFirst()).flatMap { ended, next -> [Int64] in
        guard let start = next.start.flatMap({ at($0, of: server.id) }), period.contains(start) else {
          return []
        }
        return [start] + ended.end.flatMap { bounds(of: $0.moment, of: server.id).latest }.asList
      }
    }
    return (moments.min() ?? period.lowerBound)...(moments.max() ?? period.upperBound)
  }
}

extension WallTime {
  /// A position of a `TimelineClock` on an axis; a line number, a state or a term is laid out like a time.
  package init(position: Int64) { self.init(nanoseconds: position) }

  package var position: Int64 { nanoseconds }
}

extension Interval {
  package init(positions begin: Int64, _ end: Int64) {
    self.init(WallTime(position: begin), WallTime(position: end))
  }
}
