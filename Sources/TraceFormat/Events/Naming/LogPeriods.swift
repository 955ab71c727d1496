/// The periods of one cluster's logs, if some do not overlap and nothing shows that they are of one lifetime.
package struct LogPeriods: Hashable, Sendable {
  /// A time that overlapping logs cover.
  package struct Period: Hashable, Sendable {
    package var first: ServerLine
    package var last: ServerLine
    /// In nanoseconds since 1970.
    package var times: ClosedRange<Int64>
    package var servers: [ServerID]
    /// A number that it shares with the periods that are shown to be of the same lifetime.
    package var lifetime: Int

    package init(from first: ServerLine, to last: ServerLine, times: ClosedRange<Int64>, lifetime: Int) {
      self.first = first
      self.last = last
      self.times = times
      self.lifetime = lifetime
      servers = [first.server]
    }

    package func contains(_ line: ServerLine) -> Bool {
      servers.contains(line.server) && line.position.time.map { times.contains($0.nanoseconds) } == true
    }
  }

  /// Two periods between which the cluster may have been rebuilt.
  package struct Gap: Hashable, Sendable {
    package var earlier: Period
    package var later: Period
  }

  package let groups: Set<GroupID>
  private let periods: [Period]
  private let survivors: [Survivor]

  package init(_ periods: [Period], of groups: Set<GroupID>, survivors: [Survivor]) {
    self.periods = periods
    self.groups = groups
    self.survivors = survivors
  }

  /// The gap that a proof spans, with its own lines or with a survivor that may make them comparable.
  package func gap(in lines: [ServerLine]) -> Gap? {
    gap(between: lines) ?? survivors.lazy.compactMap { gap(between: [$0.restart, $0.line]) }.first
  }

  private func gap(between lines: [ServerLine]) -> Gap? {
    let cited = periods.filter { lines.contains(where: $0.contains) }
    return cited.first { $0.lifetime != cited[0].lifetime }.map { Gap(earlier: cited[0], later: $0) }
  }
}
