package import TraceCore

/// Tracks how far a server's state machine lags behind its commit index, and its longest stall.
package struct ApplyProgress {
  /// A period in which lastApplied stayed the same although later entries were committed.
  package struct Standstill: Hashable, Sendable {
    package var applied: LogIndex
    package var commit: LogIndex
    package var reports: Repetition
  }

  @OutOfLine package private(set) var lag: Lag?
  @OutOfLine package private(set) var longest: Standstill?
  @OutOfLine private var current: Standstill?

  /// Called on a restart, because lastApplied is volatile.
  mutating func reset() { current = nil }

  mutating func note(applied: LogIndex, commit: LogIndex, _ stamp: Stamp) {
    if lag == nil { lag = Lag(stamp) }
    lag?.note(applied, behind: commit, stamp)
    guard commit > applied else { return reset() }
    var reports = current.flatMap { $0.applied == applied ? $0.reports : nil } ?? Repetition(stamp)
    reports.add(stamp)
    current = Standstill(applied: applied, commit: commit, reports: reports)
    if reports.count >= longest?.reports.count ?? 0 { longest = current }
  }
}
