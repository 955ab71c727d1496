package import TraceEvents

/// The roles and terms of each server over time, as the timeline diagram shows them.
package struct StatisticsTimeline: Sendable {
  /// A server's state during a span.
  package enum State: String, Sendable {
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

  package struct Span: Sendable {
    package var state: State
    package var term: Term?
    /// From its first line to the line that ended it, or the server's last one.
    package var begin: Stamp
    package var end: Stamp
    /// The index of the leadership in which a server with a log is followed.
    package var leadership: Int?
  }

  package struct Lane: Sendable {
    package var server: ServerID
    package var spans: [Span]
    package var restarts: [Stamp]
    /// The lines at which its process panicked.
    package var panics: [Stamp]
  }

  /// A period without a leader, by the clock of one server.
  package struct Gap: Sendable {
    package var from: Stamp
    package var to: Stamp
    package var server: ServerID

  }

  package var lanes: [Lane]
  package var gaps: [Gap]
  /// The nanoseconds to add to each lane's times to get the first lane's clock; 0 if no offset is shown.
  package var shifts: [Int64]
  /// Whether every line has a time; otherwise the diagram is laid out by term.
  package var hasTimes: Bool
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
