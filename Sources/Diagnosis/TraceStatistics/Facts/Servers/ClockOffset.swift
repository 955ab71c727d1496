package import TraceCore

/// How far messages prove that a server's clock is ahead of another's.
package struct ClockOffset: ServerFact {
  package var server: ServerID
  package var reference: ServerID
  /// In nanoseconds, and negative if the clock is behind.
  package var bounds: ClosedRange<Int64>
  package var lines: [SourcePosition] = []
  /// Whether the logs are of separate periods, so that their messages may only look alike.
  package var isInDoubt = false

  package func sentence(_ words: any Wording) -> String {
    let least = Int64(clamping: min(bounds.lowerBound.magnitude, bounds.upperBound.magnitude))
    let direction = bounds.lowerBound > 0 ? "ahead of" : "behind"
    guard !isInDoubt else {
      return
        "If the logs are of one lifetime, \(words.name(server))'s clock is at least \(words.duration(least)) \(direction) \(words.name(reference))'s."
    }
    return
      "Messages show that \(words.name(server))'s clock is at least \(words.duration(least)) \(direction) \(words.name(reference))'s."
  }
}
