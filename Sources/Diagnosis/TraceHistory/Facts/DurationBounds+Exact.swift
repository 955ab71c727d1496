package import TraceCore
package import TraceEvidence

extension DurationBounds {
  package init(exactly duration: Observed<Int64>, clock: ServerID) {
    self.init(lower: duration, upper: duration, clock: clock)
  }
}
