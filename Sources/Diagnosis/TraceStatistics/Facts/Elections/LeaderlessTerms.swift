package import TraceCore
package import TraceEvidence

/// How many terms have no known leader, and how fast the term rose.
package struct LeaderlessTerms: Fact {
  /// The server that saw the most terms.
  package var server: ServerID?
  package var count: Int
  package var total: Int
  package var first: Term
  package var last: Term
  package var termsPerMinute: Double?
  package var duration: DurationBounds?
  /// False if the terms are few, or may only be those that a server missed while it was away.
  package var isNotable: Bool
  package var lines: [SourcePosition] = []

  package var subject: ServerID? { server }

  /// Terms per minute, or per hour or day if that is less than one.
  private static func pace(_ rate: Double) -> String {
    if rate >= 1 { return "\(rounded(rate)) per minute" }
    return rate * 60 >= 1 ? "\(rounded(rate * 60)) per hour" : "\(rounded(rate * 1440)) per day"
  }

  private static func rounded(_ number: Double) -> String {
    number >= 10 ? "\(Int128(number.rounded()))" : "\((number * 10).rounded() / 10)"
  }

  package func sentence(_ words: any Wording) -> String {
    let rate = termsPerMinute.flatMap {
      $0 > 0 ? ", \(Self.pace($0))\(words.duration(duration, after: "over"))" : nil
    }
    return "Terms with no known leader: \(words.grouped(count)) of \(words.grouped(total)) "
      + "(the term rose from \(first) to \(last)\(rate ?? ""))."
  }
}
