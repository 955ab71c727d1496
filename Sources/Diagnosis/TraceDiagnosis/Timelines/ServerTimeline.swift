import TraceEvents
package import TraceHistory

/// The conditions of one server until the logs end.
package struct ServerTimeline: Sendable {
  package typealias Period = TimelinePeriod<Condition>

  /// Ordered by importance: a picture draws the later case if two share a pixel.
  package enum Condition: String, CaseIterable, Sendable {
    case unknown
    /// It runs, in an unknown role.
    case up
    /// This does not say that it has a leader.
    case follower
    case learner
    /// A follower that knows no leader.
    case leaderless
    case candidate
    case removed
    /// Its process ended at an unknown time in this period.
    case possiblyDown
    /// A leader that its followers stopped hearing.
    case silent
    /// It runs, but logs errors with which it cannot take part.
    case failing
    /// It cannot reach a majority.
    case cutOff
    /// Its peers cannot reach it.
    case unreachable
    case paused
    case down
    case leader

    package init(_ state: StatisticsTimeline.State) {
      self = state == .followed ? .leader : Self(rawValue: state.rawValue) ?? .unknown
    }

    /// Whether it is known or guessed to keep the server from taking part.
    package var isFault: Bool {
      [.removed, .silent, .failing, .cutOff, .unreachable, .paused, .down].contains(self)
    }

    package var isUnknown: Bool { self == .unknown || self == .possiblyDown }
  }

  package let party: Party
  /// In order and without overlaps; the last one holds when the logs end, and may have no length.
  package internal(set) var periods: [Period]
  /// Whether it is up, down, removed, unreachable or failing when the logs end, whatever its role.
  package let health: Period
  let processes: [ClusterHistory.Process]
  /// The certain or possible downtime after each process, by its index, including what other conditions cover.
  package let downtimes: [Int: Period]

  package var atEnd: Period { periods.last ?? health }
}
