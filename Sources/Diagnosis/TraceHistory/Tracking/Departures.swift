package import LoggedErrors
import TraceEvents

/// The periods in which a server ends its own connections, so that their failures say nothing about its peers.
package struct Departures {
  /// By the server's own clock; an abrupt departure only closes connections, and in a shutdown new ones fail too.
  private let periods: [(during: Interval, isAbrupt: Bool)]
  private let index: IntervalIndex

  package init(_ record: ServerRecord) {
    var periods: [(during: Interval, isAbrupt: Bool)] = []
    func add(_ first: Stamp, _ last: Stamp, isAbrupt: Bool) {
      guard let begin = first.time.value, let end = last.time.value else { return }
      periods.append((Interval(begin - Thresholds.jitter, end + Thresholds.reaction), isAbrupt))
    }
    for request in record.requestsToStop { add(request, request, isAbrupt: false) }
    for sign in record.votelessReports where sign.peer.mayEqual(record.server) {
      add(sign.first, sign.first, isAbrupt: true)
    }
    for milestone in record.milestones {
      let stamp = milestone.stamp
      switch milestone.kind {
      case .stop: add(record.stopRequests[stamp.position] ?? stamp, stamp, isAbrupt: false)
      case .crash: add(stamp, stamp, isAbrupt: true)
      case .start:
        // The last line of a process dates its end only if the next process follows soon.
        guard let place = record.firstSegment(at: stamp.position), place > 0,
          case let last = record.segments[place - 1].lastAlive,
          last.duration(to: stamp).isAtMost(Thresholds.startup)
        else { continue }
        add(last, last, isAbrupt: true)
      default: break
      }
    }
    self.periods = periods
    index = IntervalIndex(periods.indices) { periods[$0].during }
  }

  /// Whether a departure accounts for the errors of a period.
  ///
  /// - Parameter effect: nil if the lines say only that a connection failed.
  package func explain(_ effect: Cause.Effect?, during period: Interval?) -> Bool {
    guard let period else { return false }
    return index.numbers(overlapping: period, slack: .zero).contains {
      let (during, isAbrupt) = periods[$0]
      return during.contains(period) && (!isAbrupt || effect.mayEqual(.closed))
    }
  }
}
