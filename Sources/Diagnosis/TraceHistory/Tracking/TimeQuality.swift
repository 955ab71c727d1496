package import TraceEvents

/// Measures the quality of a server's timestamps: their presence, precision and monotonicity.
package struct TimeQuality {
  private(set) var count = 0
  package private(set) var withTime = 0
  package private(set) var stepsBack = 0
  @OutOfLine package private(set) var largestStepBack: (duration: Duration, at: Stamp)?
  /// The number of timestamps that are not whole seconds.
  package private(set) var fractions = 0
  private var last: WallTime?

  mutating func consider(_ stamp: Stamp) {
    count += 1
    guard let time = stamp.time.value else { return }
    withTime += 1
    if !time.isWholeSecond { fractions += 1 }
    if let last, time < last {
      stepsBack += 1
      if !(largestStepBack?.duration).isAtLeast(last - time) { largestStepBack = (last - time, stamp) }
    }
    last = time
  }
}
