package import TraceCore

/// A moment that one server's line is evidence for; it may be earlier than the line's timestamp.
package struct Sighting {
  package var server: ServerID
  package var stamp: Stamp
  /// The time on the group's common clock, in nanoseconds.
  package var time: Int64?

  /// The same line as evidence for an earlier moment.
  func earlier(by nanoseconds: Int64) -> Sighting {
    Sighting(server: server, stamp: stamp.shifted(by: 0 &- nanoseconds), time: time.map { $0 &- nanoseconds })
  }
}

extension Sequence<Sighting> {
  var earliest: Sighting? { filter { $0.time != nil }.min { $0.time ?? 0 < $1.time ?? 0 } }
  var latest: Sighting? { filter { $0.time != nil }.max { $0.time ?? 0 < $1.time ?? 0 } }
}

/// Relates the timestamps of a group's servers.
///
/// It starts from the offsets that shared events show, or else from none. Each clock is then shifted by the least amount with
/// which no message is received before it is sent, and no server follows a leader before its election.
package struct CommonClock {
  private typealias Pair = ClockOffsets.Pair

  let offsets: ClockOffsets
  private let hosts: HostClocks
  private var shifts: [ServerID: Int64] = [:]
  /// The shift of each file's lines; 0 for a file whose servers have different shifts.
  private var shiftsOfFiles: [FileID: Int64] = [:]

  init(_ group: GroupRecord) {
    (offsets, hosts) = (group.offsets, group.clocks)
    guard group.servers.count <= Thresholds.clockServers else { return }
    let delays = Self.delays(in: group)
    // The reference clocks come first, because the first server is not shifted.
    let all = group.servers.map(\.server)
    let servers = all.filter { hosts.shift(of: $0) == 0 } + all.filter { hosts.shift(of: $0) != 0 }
    for (i, server) in servers.enumerated() {
      var (lower, upper) = (Int64.min, Int64.max)
      for placed in servers[..<i] {
        let bounds = offsets.bounds(from: placed, to: server)
        let least = bounds?.lowerBound ?? delays[Pair(from: server, to: placed)].map { 0 &- $0 }
        let most = bounds?.upperBound ?? delays[Pair(from: placed, to: server)]
        if let least { lower = max(lower, least &- shift(of: placed)) }
        if let most { upper = min(upper, most &- shift(of: placed)) }
      }
      // Of the offsets between the two bounds, choose the one closest to the estimate.
      let ahead = min(max(0 &- hosts.shift(of: server), min(lower, upper)), max(lower, upper))
      if ahead.magnitude >= Thresholds.loggerDelay || hosts.shift(of: server) != 0 {
        shifts[server] = 0 &- ahead
      }
    }
    guard !shifts.isEmpty else { return }
    let files = group.servers.flatMap { record in record.files.map { ($0, shift(of: record.server)) } }
    shiftsOfFiles = Dictionary(files) { $0 == $1 ? $0 : 0 }
  }

  /// The shortest time from a leader's election to a follower's line about it, each by its own clock.
  private static func delays(in group: GroupRecord) -> [Pair: Int64] {
    // If terms were reset, a leader and a term do not identify one election.
    guard group.leaderTerms.last?.turn == 0 else { return [:] }
    var elections: [Candidacy: Int64] = [:]
    for led in group.leaderTerms where led.witness == led.leader {
      elections[Candidacy(group: 0, server: led.leader, term: led.term)] =
        led.showsElection ? led.begin.time.value?.nanoseconds : nil
    }
    var delays: [Pair: Int64] = [:]
    for record in group.servers {
      for i in record.segments.indices where record.segments[i].leaderTermIsShown {
        let segment = record.segments[i]
        guard let leader = segment.leader, let term = segment.term, let seen = segment.begin.time.value,
          let elected = elections[Candidacy(group: 0, server: leader, term: term)]
        else { continue }
        let pair = Pair(from: leader, to: record.server)
        delays[pair] = min(delays[pair] ?? .max, seen.nanoseconds &+ segment.begin.delayMaximum &- elected)
      }
    }
    return delays
  }

  /// The nanoseconds to add to a server's timestamps to get the common time.
  package func shift(of server: ServerID) -> Int64 { shifts[server] ?? hosts.shift(of: server) }

  package func sighting(_ stamp: Stamp, of server: ServerID) -> Sighting {
    Sighting(server: server, stamp: stamp, time: stamp.time.value.map { $0.nanoseconds &+ shift(of: server) })
  }

  /// The common time of a line, in nanoseconds; nil if it has no timestamp.
  package func time(of line: SourcePosition?) -> Int64? {
    line.flatMap { line in line.time.map { $0.nanoseconds &+ (shiftsOfFiles[line.file] ?? 0) } }
  }

  /// How far any timestamp may be from the common time, in nanoseconds.
  package var largestShift: Int64 { Int64(clamping: shifts.values.map(\.magnitude).max() ?? 0) }

  /// The duration between two sightings that holds however much their clocks differ.
  func provenDuration(from begin: Sighting, to end: Sighting) -> DurationBounds {
    offsets.duration(from: begin.stamp, of: begin.server, to: end.stamp, of: end.server)
  }

  /// The duration between two sightings if the common clock is right.
  func assumedDuration(from begin: Sighting, to end: Sighting) -> (lower: Int64, upper: Int64)? {
    guard let first = begin.time, let last = end.time,
      case let (difference, false) = last.subtractingReportingOverflow(first)
    else { return nil }
    return (max(0, difference &- begin.stamp.delayMaximum), max(0, difference &+ end.stamp.delayMaximum))
  }

  /// The part of a server's shift that no shared event explains.
  private func correction(of server: ServerID) -> Int64 { shift(of: server) &- hosts.shift(of: server) }

  /// Whether one sighting is more than a margin after another, by what messages prove or else by clocks that seem to agree.
  func isLater(_ sighting: Sighting, than other: Sighting, by margin: Int64 = 0) -> Bool {
    if let proven = provenDuration(from: other, to: sighting).lower.value { return proven > margin }
    guard
      (correction(of: sighting.server) &- correction(of: other.server)).magnitude <= Thresholds.synchronized
    else {
      return false
    }
    return assumedDuration(from: other, to: sighting)?.lower ?? 0 > margin
  }
}
