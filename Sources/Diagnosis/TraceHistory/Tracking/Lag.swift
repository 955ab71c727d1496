package import TraceEvents

/// The largest and the last number of entries by which one index was behind another.
package struct Lag: Hashable, Sendable {
  package private(set) var largest = 0
  package private(set) var last = 0
  /// The index that was ahead at the largest lag.
  package private(set) var target = LogIndex.zero
  private var largestAt: SourcePosition
  private var lastAt: SourcePosition

  init(_ stamp: Stamp) {
    largestAt = stamp.position
    lastAt = stamp.position
  }

  package var lines: [SourcePosition] { [largestAt, lastAt].uniqued }

  mutating func note(_ index: LogIndex, behind ahead: LogIndex, _ stamp: Stamp) {
    last = ahead > index ? Int(clamping: ahead.rawValue - index.rawValue) : 0
    lastAt = stamp.position
    if last > largest {
      largest = last
      target = ahead
      largestAt = stamp.position
    }
  }
}

extension TraceEvent {
  /// The lastApplied and the commit index that the line shows together.
  ///
  /// Recovered entries that are not yet applied at a start do not count as lag.
  package var shownApplication: (applied: LogIndex, commit: LogIndex)? {
    if case .reported(let report) = kind {
      guard report.trouble == .applyBehind, let commit = report.index.value, let count = report.count.value,
        let lag = UInt64(exactly: count), lag <= commit.rawValue
      else { return nil }
      return (LogIndex(commit.rawValue - lag), commit)
    }
    guard !isStart, let applied = observation.lastApplied.value, let commit = observation.commitIndex.value
    else { return nil }
    return (applied, commit)
  }
}
