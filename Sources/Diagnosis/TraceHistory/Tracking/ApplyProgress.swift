package import TraceCore

/// Tracks how far a server's state machine lags behind its commit index, and its longest stall.
package struct ApplyProgress {
  /// A period in which lastApplied stayed the same although later entries were committed.
  package struct Standstill {
    package var applied: LogIndex
    package var commit: LogIndex
    package var reports: Int
    package var first: Stamp
    package var last: Stamp
  }

  @OutOfLine package private(set) var largest: (lag: UInt64, commit: LogIndex, at: Stamp)?
  @OutOfLine package private(set) var last: (lag: UInt64, at: Stamp)?
  @OutOfLine package private(set) var longest: Standstill?
  @OutOfLine private var current: Standstill?

  /// Called on a restart, because lastApplied is volatile.
  mutating func reset() { current = nil }

  mutating func note(applied: LogIndex, commit: LogIndex, _ stamp: Stamp) {
    let lag = commit > applied ? commit.rawValue - applied.rawValue : 0
    if lag > largest?.lag ?? 0 { largest = (lag, commit, stamp) }
    last = (lag, stamp)
    guard lag > 0 else {
      current = nil
      return
    }
    var stretch = Standstill(applied: applied, commit: commit, reports: 1, first: stamp, last: stamp)
    if let current, current.applied == applied {
      stretch.reports += current.reports
      stretch.first = current.first
    }
    current = stretch
    if stretch.reports >= longest?.reports ?? 0 { longest = stretch }
  }
}
