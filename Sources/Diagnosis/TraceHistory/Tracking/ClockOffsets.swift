package import TraceEvents

/// Bounds the offsets between servers' clocks from the timestamps of vote and replication messages.
///
/// A message is received after it is sent, so each direction bounds the offset on one side. Contradictory bounds, as after a
/// clock was set, are discarded. A small contradiction is treated as drift or rounding, with the offset between the two bounds.
package struct ClockOffsets {
  struct Pair: Hashable {
    var from: ServerID
    var to: ServerID
  }

  private struct Sending: MixedKey {
    var from: ServerID
    /// Nil for a broadcast.
    var to: ServerID?
    var term: Term
    var isRequest: Bool

    var mixed: UInt64 { term.rawValue.mixed ^ UInt64(high: from.rawValue, low: to?.rawValue ?? .max) }
  }

  /// The smallest apparent delay of a message, per direction.
  private var delays: [Pair: Duration] = [:]

  init(_ servers: [ServerRecord]) {
    // Deriving the bounds through third servers takes cubic time.
    guard servers.count <= Thresholds.clockServers else { return }
    pairVotes(servers)
    pairEntries(servers)
    close(over: servers.map(\.server))
  }

  /// Whether no two clocks are related.
  package var isEmpty: Bool { delays.isEmpty }

  private mutating func pairVotes(_ servers: [ServerRecord]) {
    var sent: [Sending: WallTime?] = [:]
    var received: [Sending: WallTime?] = [:]
    // A message whose lines occur twice could be paired wrongly: it is left out.
    func note(_ table: inout [Sending: WallTime?], _ key: Sending, _ time: WallTime?) {
      let isNew = table[key] == nil
      table[key] = .some(isNew ? time : nil)
    }
    for history in servers {
      let server = history.server
      for milestone in history.milestones {
        let time = milestone.stamp.earliest
        let latest = milestone.stamp.latest
        switch milestone.kind {
        case .asked(let to, false, .known(let term), _):
          note(&sent, Sending(from: server, to: to, term: term, isRequest: true), time)
        case .decided(let vote, _):
          guard !vote.isPreVote, vote.candidate != server, case .known(let term) = vote.term else { continue }
          note(&received, Sending(from: vote.candidate, to: server, term: term, isRequest: true), latest)
          note(&sent, Sending(from: server, to: vote.candidate, term: term, isRequest: false), time)
        case .answered(let by, false, _):
          guard by != server, let term = milestone.term else { continue }
          note(&received, Sending(from: by, to: server, term: term, isRequest: false), latest)
        default: continue
        }
      }
    }
    for (key, arrival) in received {
      guard let to = key.to else { continue }
      let toAll = Sending(from: key.from, to: nil, term: key.term, isRequest: key.isRequest)
      bound(key.from, to, (sent[key] ?? sent[toAll]).flatMap(\.self), arrival)
    }
  }

  /// Entries are sent before they are received, and received before they are acknowledged.
  private mutating func pairEntries(_ servers: [ServerRecord]) {
    for follower in servers {
      for (var passage, received) in follower.replication.firsts {
        guard case .received(let name) = passage.step,
          let leader = servers.first(where: { $0.server == name })
        else { continue }
        passage.step = .sent
        bound(name, follower.server, leader.replication.firsts[passage]?.earliest, received.latest)
        passage.step = .acknowledged(by: follower.server)
        bound(follower.server, name, received.earliest, leader.replication.firsts[passage]?.latest)
      }
    }
  }

  private mutating func bound(_ from: ServerID, _ to: ServerID, _ departure: WallTime?, _ arrival: WallTime?)
  {
    if let departure, let arrival { bound(from, to, by: arrival - departure) }
  }

  private mutating func bound(_ from: ServerID, _ to: ServerID, by delay: Duration) {
    let pair = Pair(from: from, to: to)
    delays[pair] = min(delays[pair, default: delay], delay)
  }

  /// Derives the bounds of each pair through third servers (Floyd–Warshall).
  private mutating func close(over servers: [ServerID]) {
    for middle in servers {
      for from in servers where from != middle {
        guard let first = delays[Pair(from: from, to: middle)] else { continue }
        for to in servers where to != middle && to != from {
          guard let second = delays[Pair(from: middle, to: to)] else { continue }
          // Clocks that contradict each other form a negative cycle, which doubles in every round.
          if (first + second).magnitude < .unbounded { bound(from, to, by: first + second) }
        }
      }
    }
  }

  /// The second clock minus the first; nil unless both directions bound it consistently.
  package func bounds(from first: ServerID, to second: ServerID) -> ClosedRange<Duration>? {
    guard let upper = delays[Pair(from: first, to: second)], let back = delays[Pair(from: second, to: first)],
      case let lower = -back, lower - upper <= Thresholds.drift
    else { return nil }
    return min(lower, upper)...max(lower, upper)
  }

  /// The duration from a line of one server to a line of another, by the clock of the latter.
  func duration(from begin: Stamp, of first: ServerID, to end: Stamp, of second: ServerID) -> DurationBounds {
    var result = DurationBounds(clock: second)
    if first == second {
      (result.least, result.most) = begin.bounds(to: end)
      return result
    }
    guard let bounds = bounds(from: first, to: second), let from = begin.earliest, let to = end.earliest
    else { return result }
    result.least = max(.zero, to - from - bounds.upperBound - begin.delayMaximum)
    result.most = max(.zero, to - from - bounds.lowerBound + end.delayMaximum)
    return result
  }
}

extension Stamp {
  /// The earliest and the latest time at which the line was written.
  fileprivate var earliest: WallTime? { time.value }
  fileprivate var latest: WallTime? { earliest.map { $0 + delayMaximum } }
}
