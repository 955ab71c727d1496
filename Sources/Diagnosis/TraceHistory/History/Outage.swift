package import TraceEvents

extension ClusterHistory {
  /// A period without a working leader (dissertation §9.2).
  ///
  /// It begins when the old leader stops serving, and ends with the new leader's first commit, or with its election if the logs
  /// show no commit.
  package struct Outage: Hashable, Sendable {
    /// Nil before the first leader that the logs show.
    package let previous: Leadership.Reference?
    /// Nil if it lasts until the logs end.
    package let next: Leadership.Reference?
    package internal(set) var start = Moment()
    package internal(set) var end: SourcePosition?
    package var lines: [SourcePosition] = []

    /// The bounds that hold however much the servers' clocks differ.
    package var proven: DurationBounds?
    /// The bounds that are tighter if the clocks agree.
    package var assumedMinimum: Duration?
    package var assumedMaximum: Duration?
    /// Whether the bounds are only probable.
    package var isGuess = false
    package var endsWithCommit = false
    /// How long the new leader itself knew no leader, while the old one may still have served.
    package var unaware: DurationBounds?
    /// For the last outage: why the last leadership ended, and the other leaders of its term.
    package var reason: EndReason?
    package var rivals: [ServerID] = []

    /// The shortest duration that the logs allow, in nanoseconds.
    package var atLeast: Int64? { least?.nanoseconds }
    package var least: Duration? { assumedMinimum ?? proven?.least }
    /// The longest duration that the logs allow, in nanoseconds.
    package var atMost: Int64? { most?.nanoseconds }
    package var most: Duration? { assumedMaximum ?? proven?.most }
    /// Whether a bound depends on two clocks that no messages relate.
    package var assumesClocksAgree: Bool { assumedMinimum != nil || assumedMaximum != nil }

    /// Whether the new leader's term is not higher than the previous one's, as after disks were wiped or restored.
    package var followsTermReset: Bool {
      guard let earlier = previous?.term, let later = next?.term else { return false }
      return later <= earlier
    }
  }
}

extension ClusterHistory.Outage: Fact {
  package var subject: ServerID? { (next ?? previous)?.leader }

  package var datingLines: [SourcePosition] { next == nil ? lines : Array(lines.suffix(1)) }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    lines = lines.map(move)
    end = end.map(move)
    start.relocate(move)
  }
}
