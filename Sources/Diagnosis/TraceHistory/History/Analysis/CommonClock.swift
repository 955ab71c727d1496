package import TraceEvents

/// A moment that one server's line is evidence for; it may be earlier than the line's timestamp.
package struct Sighting {
  package var server: ServerID
  package var stamp: Stamp
  /// The time on the group's common clock.
  package var time: WallTime?

  /// The same line as evidence for an earlier moment.
  func earlier(by lead: Duration) -> Sighting {
    Sighting(server: server, stamp: stamp.shifted(by: -lead), time: time.map { $0 - lead })
  }
}

extension Sequence<Sighting> {
  var earliest: Sighting? { filter { $0.time != nil }.min { $1.time.map($0.time.isBefore) == true } }
  var latest: Sighting? { filter { $0.time != nil }.max { $1.time.map($0.time.isBefore) == true } }
}

/// Relates the timestamps of a group's servers.
///
/// It starts from the offsets that shared events show, or else from none. Each clock is then shifted by the least amount with
/// which no message is received before it is sent, and no server follows a leader before its election.
package struct CommonClock {
  private typealias Pair = ClockOffsets.Pair

  let offsets: ClockOffsets
  private let hosts: HostClocks
  private var shifts: [ServerID: Duration] = [:]
  /// The shift of each file's lines; 0 for a file whose servers have different shifts.
  private var shiftsOfFiles: [FileID: Duration] = [:]

  init(_ group: GroupRecord) {
    offsets = group.offsets
    hosts = group.clocks
    guard group.servers.count <= Thresholds.clockServers else { return }
    let delays = Self.delays(in: group)
    // The reference clocks come first, because the first server is not shifted.
    let all = group.servers.map(\.server)
    let servers = all.filter { hosts.shift(of: $0) == .zero } + all.filter { hosts.shift(of: $0) != .zero }
    for (i, server) in servers.enumerated() {
      var lower = -Duration.unbounded
      var upper = Duration.unbounded
      for placed in servers[..<i] {
        let bounds = offsets.bounds(from: placed, to: server)
        let least = bounds?.lowerBound ?? delays[Pair(from: server, to: placed)].map { -$0 }
        let most = bounds?.upperBound ?? delays[Pair(from: placed, to: server)]
        if let least { lower = max(lower, least - shift(of: placed)) }
        if let most { upper = min(upper, most - shift(of: placed)) }
      }
      // Of the offsets between the two bounds, choose the one closest to the estimate.
      let ahead = min(max(-hosts.shift(of: server), min(lower, upper)), max(lower, upper))
      if ahead.magnitude >= Thresholds.loggerDelay || hosts.shift(of: server) != .zero {
        shifts[server] = -ahead
      }
    }
    guard !shifts.isEmpty else { return }
    let files = group.servers.flatMap { record in record.files.map { ($0, shift(of: record.server)) } }
    shiftsOfFiles = Dictionary(files) { $0 == $1 ? $0 : .zero }
  }

  /// The shortest time from a leader's election to a follower's line about it, each by its own clock.
  private static func delays(in group: GroupRecord) -> [Pair: Duration] {
    // If terms were reset, a leader and a term do not identify one election.
    guard group.leaderTerms.last?.turn == 0 else { return [:] }
    var elections: [Candidacy: WallTime] = [:]
    for led in group.leaderTerms where led.isShownByLeader {
      elections[Candidacy(group: 0, server: led.leader, term: led.term)] =
        led.showsElection ? led.begin.time.value : nil
    }
    var delays: [Pair: Duration] = [:]
    for record in group.servers {
      for i in record.segments.indices where record.segments[i].leaderTermIsShown {
        let segment = record.segments[i]
        guard let leader = segment.leader, let term = segment.term, let seen = segment.begin.time.value,
          let elected = elections[Candidacy(group: 0, server: leader, term: term)]
        else { continue }
        let pair = Pair(from: leader, to: record.server)
        delays[pair] = min(delays[pair, default: .unbounded], seen + segment.begin.delayMaximum - elected)
      }
    }
    return delays
  }

  /// What to add to a server's timestamps to get the common time.
  package func shift(of server: ServerID) -> Duration { shifts[server] ?? hosts.shift(of: server) }

  package func sighting(_ stamp: Stamp, of server: ServerID) -> Sighting {
    Sighting(server: server, stamp: stamp, time: stamp.time.value.map { $0 + shift(of: server) })
  }

  /// The common time of a line; nil if it has no timestamp.
  package func time(of line: SourcePosition?) -> WallTime? {
    line.flatMap { line in line.time.map { $0 + shiftsOfFiles[line.file, default: .zero] } }
  }

  /// How far any timestamp may be from the common time.
  package var largestShift: Duration { shifts.values.map(\.magnitude).reduce(.zero, max) }

  /// The duration between two sightings that holds however much their clocks differ.
  func provenDuration(from begin: Sighting, to end: Sighting) -> DurationBounds {
    offsets.duration(from: begin.stamp, of: begin.server, to: end.stamp, of: end.server)
  }

  /// The duration between two sightings if the common clock is right.
  func assumedDuration(from begin: Sighting, to end: Sighting) -> (lower: Duration, upper: Duration)? {
    guard let first = begin.time, let last = end.time else { return nil }
    let difference = last - first
    return (
      max(.zero, difference - begin.stamp.delayMaximum), max(.zero, difference + end.stamp.delayMaximum)
    )
  }

  /// The part of a server's shift that no shared event explains.
  private func correction(of server: ServerID) -> Duration { shift(of: server) - hosts.shift(of: server) }

  /// Whether one sighting is more than a margin after another, by what messages prove or else by clocks that seem to agree.
  func isLater(_ sighting: Sighting, than other: Sighting, by margin: Duration = .zero) -> Bool {
    if let proven = provenDuration(from: other, to: sighting).least { return proven > margin }
    guard
      (correction(of: sighting.server) - correction(of: other.server)).magnitude <= Thresholds.synchronized
    else {
      return false
    }
    return assumedDuration(from: other, to: sighting)?.lower ?? .zero > margin
  }
}
