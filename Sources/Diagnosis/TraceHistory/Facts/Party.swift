package import TraceCore

/// The server that logged an error, or that an error is about.
package enum Party: Hashable, Sendable {
  case server(ServerID)
  /// A peer that is known only by its address.
  case address(String)
  /// The writer of a log that names no server.
  case file(FileID)

  package var server: ServerID? { if case .server(let server) = self { server } else { nil } }
}

/// A period on the common clock of a group, in nanoseconds; in logs without timestamps, all periods are at 0.
package struct Interval: Hashable, Sendable {
  package static let second: Int64 = 1_000_000_000
  package static let day = 86_400 * second

  package var begin: Int64
  package var end: Int64

  package init(_ begin: Int64, _ end: Int64) { (self.begin, self.end) = (min(begin, end), max(begin, end)) }

  package var length: Int64 { Int64(clamping: Int128(end) - Int128(begin)) }

  package func overlaps(_ other: Interval, slack: Int64 = 0) -> Bool {
    func extended(_ end: Int64) -> Int64 {
      let (sum, isOutOfRange) = end.addingReportingOverflow(slack)
      return isOutOfRange ? (slack > 0 ? .max : .min) : sum
    }
    return begin <= extended(other.end) && other.begin <= extended(end)
  }

  package func union(_ other: Interval) -> Interval { Interval(min(begin, other.begin), max(end, other.end)) }
}
