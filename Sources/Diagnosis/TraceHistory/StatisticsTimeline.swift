public import TraceCore

/// The roles and terms of each server over time, as the timeline diagram shows them.
public struct StatisticsTimeline: Sendable {
  /// A server's state during a span.
  public enum State: String, Sendable {
    case unknown
    case follower
    /// A follower that knows no leader.
    case leaderless
    case candidate
    case leader
    /// Its own lines no longer show it, but other servers still follow it as their leader.
    case followed
    case learner
    case down
  }

  public struct Span: Sendable {
    public var state: State
    public var term: Term?
    /// From its first line to the line that ended it, or the server's last one.
    public var begin: Stamp
    public var end: Stamp
    /// The index of the leadership in which a server with a log is followed.
    package var leadership: Int?
  }

  public struct Lane: Sendable {
    public var server: ServerID
    public var spans: [Span]
    public var restarts: [Stamp]
    /// The lines at which its process panicked.
    public var panics: [Stamp]
  }

  /// A period without a leader, by the clock of one server.
  public struct Gap: Sendable {
    public var from: Stamp
    public var to: Stamp
    public var server: ServerID

  }

  public var lanes: [Lane]
  public var gaps: [Gap]
  /// The nanoseconds to add to each lane's times to get the first lane's clock; 0 if no offset is shown.
  public var shifts: [Int64]
  /// Whether every line has a time; otherwise the diagram is laid out by term.
  public var hasTimes: Bool
}

extension StatisticsTimeline {
  package static let empty = StatisticsTimeline(lanes: [], gaps: [], shifts: [], hasTimes: false)

  package init(_ analysis: HistoryAnalysis) {
    let group = analysis.evidence.group
    let clock = analysis.evidence.clock
    lanes = group.servers.map { record in
      Lane(
        server: record.server, spans: analysis.spans(of: record.server),
        restarts: analysis.history.server(record.server)?.processes.dropFirst().filter { !$0.isFailedStart }
          .compactMap(\.start).map(
            Stamp.init(at:)) ?? [],
        panics: record.panics.map(\.first))
    }
    gaps = analysis.outages.gaps
    shifts = lanes.map { clock.shift(of: $0.server).nanoseconds }
    hasTimes = !lanes.isEmpty && group.servers.allSatisfy { $0.times.allSatisfy { $0.withTime == $0.count } }
    for leader in group.withoutLog {
      let spans = analysis.spans(of: leader)
      guard !spans.isEmpty else { continue }
      lanes.append(Lane(server: leader, spans: spans, restarts: [], panics: []))
      shifts.append(0)
    }
  }
}

extension Stamp {
  package init(at position: SourcePosition) { self.init(position: position, time: Observed(position.time)) }

  func shifted(by shift: Duration) -> Stamp {
    Stamp(position: position, time: time.map { $0 + shift })
  }
}

extension StatisticsTimeline.State {
  init(_ segment: Segment) {
    guard segment.isUp else {
      self = .down
      return
    }
    switch segment.role {
    case nil: self = .unknown
    case .follower?: self = segment.leader == nil ? .leaderless : .follower
    case .preCandidate?, .candidate?: self = .candidate
    case .leader?: self = .leader
    case .learner?: self = .learner
    }
  }
}
