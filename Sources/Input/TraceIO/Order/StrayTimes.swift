package import TraceEvents

/// Finds the few timestamps that contradict their neighbours, such as one with a wrong year.
package enum StrayTimes {
  /// The least step back in time that makes a timestamp stray: one minute.
  private static let disorderMinimum = Duration.seconds(60)
  /// A first or last timestamp is also stray if it is this far from its neighbour: 300 days.
  private static let distanceMinimum = Duration.day * 300

  /// More consecutive timestamps are a period of their own.
  private static let blockMaximum = 8

  /// Whether a timestamp lies outside of the interval between neighbours that are in order.
  static func contradicts(
    _ time: WallTime, between before: WallTime, _ after: WallTime, by tolerance: Duration
  ) -> Bool {
    before - after <= tolerance && (time - after > tolerance || before - time > tolerance)
  }

  /// The indices of the stray timestamps among one server's timestamps, which are in line order.
  ///
  /// Consecutive equal timestamps count as one, because a line can yield several events.
  package static func places(in times: [WallTime?]) -> Set<Int> {
    var runs: [(time: WallTime, places: [Int])] = []
    for case (let place, let time?) in times.enumerated() {
      if runs.last?.time != time { runs.append((time, [])) }
      runs[runs.count - 1].places.append(place)
    }
    guard runs.count > 2 else { return [] }
    if isFixedDate(runs.map(\.time)) {
      let fixed = Set(runs.filter { $0.time == runs[0].time }.flatMap(\.places))
      return fixed.union(places(in: times.indices.map { fixed.contains($0) ? nil : times[$0] }))
    }
    if let other = otherYears(runs.map(\.time)) { return Set(other.flatMap { runs[$0].places }) }
    if case let blocks = otherDays(runs.map(\.time)), !blocks.isEmpty {
      let found = Set(blocks.flatMap { runs[$0].places })
      return found.union(places(in: times.indices.map { found.contains($0) ? nil : times[$0] }))
    }
    var isStray = [Bool](repeating: false, count: runs.count)
    let last = runs.count - 1
    /// Whether an end is far from its neighbour, which agrees with the line after it; `direction` points inward.
    func isStrayEnd(_ end: Int, _ direction: Int) -> Bool {
      let near = runs[end + direction].time
      let far = runs[end + 2 * direction].time
      let distance = (near - runs[end].time) * direction
      let next = (far - near) * direction
      return next > -disorderMinimum && next < distanceMinimum
        && (far - runs[end].time).magnitude > disorderMinimum
        && (distance > distanceMinimum || (distance < -disorderMinimum && distance + next < .zero))
    }
    isStray[0] = isStrayEnd(0, 1)
    isStray[last] = isStrayEnd(last, -1)
    for i in 1..<last where !isStray[i - 1] && !isStray[i + 1] {
      isStray[i] = contradicts(runs[i].time, between: runs[i - 1].time, runs[i + 1].time, by: disorderMinimum)
    }
    return Set(runs.indices.filter { isStray[$0] }.flatMap { runs[$0].places })
  }

  /// The indices of each short block that is days away from the timestamps around it.
  private static func otherDays(_ times: [WallTime]) -> [Int] {
    let starts = times.indices.filter { $0 == 0 || (times[$0] - times[$0 - 1]).magnitude > .day }
    let blocks = zip(starts, starts.dropFirst() + [times.count]).map { $0..<$1 }
    var strays: [Int] = []
    for (i, block) in blocks.enumerated() where blocks.count > 1 && block.count <= blockMaximum {
      guard strays.last != block.lowerBound - 1 else { continue }
      let neighbour = blocks[i == 0 ? 1 : i - 1]
      let isStray =
        if i == 0 || i == blocks.count - 1 {
          // An end has only one neighbour, and a server may have been off for years.
          block.count < neighbour.count
            && (times[block.lowerBound] - times[neighbour.lowerBound]).magnitude > .day * 3650
        } else {
          (times[block.upperBound] - times[block.lowerBound - 1]).magnitude <= .day
        }
      if isStray { strays += block }
    }
    return strays
  }

  /// For each time of a log that is certainly on a wrong day, the time beside it; both in nanoseconds.
  static func replacements(in times: [WallTime]) -> [Int64: Int64] {
    let strays = Set(otherDays(times))
    return strays.reduce(into: [:]) { found, place in
      let beside =
        (0..<place).last { !strays.contains($0) } ?? (place..<times.count).first { !strays.contains($0) }
      found[times[place].nanoseconds] = beside.map { times[$0].nanoseconds }
    }
  }

  /// Whether the first timestamp returns, long before its neighbour, as the date of a build does in each start's banner.
  private static func isFixedDate(_ times: [WallTime]) -> Bool {
    times[1] - times[0] > disorderMinimum && times.dropFirst().contains(times[0])
  }

  /// The indices of the timestamps in a wrong year; nil unless there are several and the year changes back.
  ///
  /// The first line's year counts as right. Years alternate if only some line formats of a log have a year.
  private static func otherYears(_ times: [WallTime]) -> [Int]? {
    var latest = times[0]
    let others = times.indices.filter { i in
      guard (times[i] - latest).magnitude < distanceMinimum else { return true }
      latest = times[i]
      return false
    }
    guard let first = others.first, others.count > 1, others.count < times.count - first else { return nil }
    return others
  }

  /// The timestamps, with each missing or stray one replaced by the one before it, or else by the first.
  package static func repaired(_ times: [WallTime?]) -> [WallTime?] {
    let strays = places(in: times)
    var latest = times.indices.first { times[$0] != nil && !strays.contains($0) }.flatMap { times[$0] }
    return times.indices.map { place in
      if !strays.contains(place) { latest = times[place] ?? latest }
      return latest
    }
  }

  /// Repairs the timestamps of each server separately; a missing timestamp stays missing.
  package static func repaired(_ times: [WallTime?], of servers: [some Hashable]) -> [WallTime?] {
    var result = times
    for places in Dictionary(grouping: times.indices, by: { servers[$0] }).values {
      for (place, time) in zip(places, repaired(places.map { times[$0] })) where times[place] != nil {
        result[place] = time
      }
    }
    return result
  }
}
