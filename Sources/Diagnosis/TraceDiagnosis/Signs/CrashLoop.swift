import TraceEvents
import TraceHistory

/// Starts of one server that failed in a row and for one cause.
///
/// They are one fault, which only a ready attempt ends.
struct CrashLoop {
  /// The places of the failed starts among the server's attempts.
  let starts: Range<Int>
  /// The places of the attempts whose ends belong to the fault: the failed starts, and the one that led to them.
  let places: Range<Int>
  private let all: [Attempt]

  /// The attempt whose end began the downtime.
  var first: Attempt { all[places.lowerBound] }
  var last: Attempt { all[starts.upperBound - 1] }
  var next: Attempt? { all.dropFirst(starts.upperBound).first }
  var isLatest: Bool { starts.upperBound >= all.count - 1 }
  var count: Int { all[starts].reduce(0) { $0 + ($1.failure?.count ?? 1) } }
  /// The longest time that a start took to fail.
  var timeToFailure: Duration { all[starts].compactMap(\.timeToFailure).max() ?? .zero }

  /// The loops among a server's attempts, in order.
  static func all(in attempts: [Attempt]) -> [CrashLoop] {
    var series: [Range<Int>] = []
    for (i, attempt) in attempts.enumerated() where attempt.isFailedStart {
      if let last = series.last, last.upperBound == i,
        attempts[i - 1].failure?.cause == attempt.failure?.cause
      {
        series[series.count - 1] = last.lowerBound..<i + 1
      } else {
        series.append(i..<i + 1)
      }
    }
    return series.map { starts in
      let first = starts.lowerBound
      let hasOpening = first > 0 && attempts[first - 1].leads(to: attempts[first])
      return CrashLoop(
        starts: starts, places: (hasOpening ? first - 1 : first)..<starts.upperBound, all: attempts)
    }
  }
}

extension Attempt {
  /// Whether its end is no fault apart from the failed start after it: it was stopped for a restart, or failed alike.
  fileprivate func leads(to failed: Attempt) -> Bool {
    guard !isFailedStart else { return false }
    if let failure { return failure.cause == failed.failure?.cause }
    guard manner == .shutdown, let end = ended?.time, let begin = failed.firstSighting?.time else {
      return false
    }
    return begin - end <= Thresholds.recurrence
  }
}
