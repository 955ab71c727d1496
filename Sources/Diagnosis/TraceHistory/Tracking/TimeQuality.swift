import TraceCore

/// Measures the quality of a server's timestamps: their presence, precision and monotonicity.
package struct TimeQuality {
  private(set) var count = 0
  package private(set) var withTime = 0
  package private(set) var stepsBack = 0
  @OutOfLine package private(set) var largestStepBack: (duration: Int64, at: Stamp)?
  /// The number of timestamps that are not whole seconds.
  package private(set) var fractions = 0
  private var last: Int64?

  mutating func consider(_ stamp: Stamp) {
    count += 1
    guard let time = stamp.time.value?.nanoseconds else { return }
    withTime += 1
    if time % Interval.second != 0 { fractions += 1 }
    if let last, time < last {
      stepsBack += 1
      let step = last.subtractingReportingOverflow(time)
      if !step.overflow, step.partialValue > largestStepBack?.duration ?? 0 {
        largestStepBack = (step.partialValue, stamp)
      }
    }
    last = time
  }
}
