package import TraceEvents

extension ClusterHistory {
  /// The bounds on the time of an event that has no exact timestamp.
  package struct Moment: Hashable, Sendable {
    /// It happened no earlier, by the clock of the server that shows this; nil if the logs give no such bound.
    package internal(set) var earliest: WallTime?
    /// It happened no later.
    package internal(set) var latest: WallTime?
    /// The lines that give the two bounds.
    package internal(set) var lines: [SourcePosition] = []
    /// The later bound on the group's common clock.
    package private(set) var commonLatest: WallTime?

    init(earliest: Sighting? = nil, latest: Sighting? = nil) {
      self.earliest = earliest?.stamp.time.value
      if let latest {
        let delay = latest.stamp.delayMaximum
        self.latest = latest.stamp.time.value.map { $0 + delay }
        commonLatest = latest.time.map { max($0 + delay, earliest?.time ?? .distantPast) }
      }
      // The two clocks may differ a little.
      if let first = self.earliest, let last = self.latest, first > last {
        self.earliest = last
        self.latest = first
      }
      lines = [earliest, latest].compactMap { $0?.stamp.position }.uniqued
    }

    mutating func relocate(_ move: (SourcePosition) -> SourcePosition) { lines = lines.map(move) }
  }
}
